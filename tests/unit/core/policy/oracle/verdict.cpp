// SPDX-License-Identifier: Apache-2.0
// Location constraints, stickiness, bans by failures, state of the node.
#include "tests/unit/core/policy/oracle/verdict.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/policy/crash_loop.hpp"
#include "core/policy/failure.hpp"
#include "tests/unit/core/policy/oracle/trouble.hpp"

namespace duet::oracle {

namespace {

const FailureRecord* failure_with(const ResourceOnNode& place, Action action) {
  const auto it = std::find_if(place.failures.begin(), place.failures.end(),
                               [&](const FailureRecord& failure) { return failure.action == action; });
  return it == place.failures.end() ? nullptr : &*it;
}

std::string last_failure(const ResourceOnNode& place, const std::string& node) {
  return place.failures.empty() ? "a failure on " + node : describe(place.failures.back(), node);
}

void failures(const Picture& picture, const Resource& resource, std::size_t node, NodeVerdict& verdict) {
  const ResourceOnNode& place = *resource.on[node];
  if (!place.hard_ban && place.failures.empty()) return;
  const std::string& name = picture.nodes[node].name;
  const std::string cleanup = fmt::format("duet resource cleanup {}", resource.id());
  if (place.hard_ban) forbid(verdict, {Reason::hard_failure, last_failure(place, name)}, cleanup);
  const std::int32_t threshold = resource.options.migration_threshold;
  const std::int32_t count = place.fail_count();
  if (threshold > 0 && count >= threshold) {
    const FailureRecord* start = failure_with(place, Action::start);
    if (start != nullptr && start->count >= Score::infinite) {
      forbid(verdict,
             {Reason::start_failed,
              describe(*start, name) + " (start-failure-is-fatal: no retry until a cleanup or expiry)"},
             cleanup);
    } else {
      forbid(verdict,
             {Reason::migration_threshold, fmt::format("it failed {} times on {}, migration-threshold is {}",
                                                       Score{count}.text(), name, Score{threshold}.text())},
             cleanup);
    }
  }
  const bool banned = !place.failures.empty() && !picture.hands_off(resource, node) &&
                      worst_on_fail(picture.input.config, *resource.primitive, place) == OnFail::ban;
  if (banned) {
    forbid(verdict, {Reason::on_fail_ban, last_failure(place, name) + " (on-fail=ban)"}, cleanup);
  }
}

/// Bans that hold without a failure on record.
void lasting_bans(const Picture& picture, const Resource& resource, std::size_t node, NodeVerdict& verdict) {
  const ResourceOnNode& place = *resource.on[node];
  const std::string& name = picture.nodes[node].name;
  const auto cleanup = [&] { return fmt::format("duet resource cleanup {}", resource.id()); };
  if (place.unavailable) {
    forbid(verdict, {Reason::unavailable, describe({Action::probe, Duration{0}, 0, *place.unavailable}, name)},
           cleanup());
  }
  if (place.caused_fencing) {
    forbid(verdict, {Reason::caused_fencing, fmt::format("{} was fenced because of this resource", name)}, cleanup());
  }
  if (should_leave_crash_loop(picture, resource, node)) {
    forbid(verdict,
           {Reason::crash_loop,
            fmt::format("it failed {} times in a row on {} right after its start", place.quick_failures, name)},
           cleanup());
  }
}

std::string end_of_constraint(const LocationConstraint& constraint, const std::string& node) {
  const bool by_command = constraint.id.rfind("cli-ban-", 0) == 0 || constraint.id.rfind("cli-prefer-", 0) == 0;
  if (by_command) return fmt::format("duet resource clear {} {}", constraint.resource, node);
  return fmt::format("duet constraint delete {}", constraint.id);
}

/// A wish for a group counts once, with its first member; stickiness adds up over the members.
bool counts_here(const Resource& resource, const LocationConstraint& constraint) {
  const bool of_group = resource.group != nullptr && constraint.resource == resource.group->id;
  return !of_group || resource.group->members.front() == resource.id();
}

void locations(const Picture& picture, const Resource& resource, std::size_t node, NodeVerdict& verdict) {
  const NodeInfo& info = picture.nodes[node];
  bool named = false;
  for (const LocationConstraint* constraint : resource.locations) {
    if (constraint->node != info.id) continue;
    named = true;
    if (constraint->score.is_minus_infinity()) {
      forbid(verdict,
             {Reason::location,
              fmt::format("constraint {} keeps {} away from {}", constraint->id, constraint->resource, info.name)},
             end_of_constraint(*constraint, info.name));
    } else if (counts_here(resource, *constraint)) {
      verdict.score = verdict.score + constraint->score;
    }
  }
  if (!picture.options.symmetric_cluster && !named) {
    forbid(verdict, {Reason::opt_in, fmt::format("symmetric-cluster is false and no constraint allows {}", info.name)},
           fmt::format("duet constraint location {} prefers {}=0", resource.id(), info.name));
  }
}

}  // namespace

void forbid(NodeVerdict& verdict, Why why, std::string fix) {
  verdict.allowed = false;
  verdict.score = Score::minus_infinity();
  verdict.why.push_back(std::move(why));
  if (!fix.empty()) verdict.fix.push_back(std::move(fix));
}

bool should_leave_crash_loop(const Picture& picture, const Resource& resource, std::size_t node) {
  return resource.on[node]->quick_failures >= quick_failures_to_move && resource.leaves_crash_loop &&
         !resource.options.has_migration_threshold && !picture.hands_off(resource, node);
}

NodeVerdict own_verdict(const Picture& picture, const Resource& resource, std::size_t node) {
  const NodeInfo& info = picture.nodes[node];
  NodeVerdict verdict;
  verdict.allowed = true;
  if (info.obstacle) forbid(verdict, *info.obstacle, info.obstacle_fix);
  if (info.maintenance && !picture.active(resource, node)) {
    const bool cluster = picture.options.maintenance_mode;
    forbid(verdict,
           {Reason::maintenance,
            cluster ? "the cluster is in maintenance" : fmt::format("{} is in maintenance", info.name)},
           cluster ? "duet property set maintenance-mode=false" : fmt::format("duet node unmaintenance {}", info.name));
  }
  failures(picture, resource, node, verdict);
  lasting_bans(picture, resource, node, verdict);
  if (verdict.allowed && picture.current(resource, node)) verdict.score = verdict.score + resource.options.stickiness;
  locations(picture, resource, node, verdict);
  return verdict;
}

std::optional<std::size_t> pinned_node(const Picture& picture, const Resource& resource) {
  std::optional<std::size_t> banned;  // a copy there must not draw the group away from the node that serves
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    const bool ours = picture.hands_off(resource, n) || resource.blocked.has_value();
    if (!ours || !picture.active(resource, n) || picture.nodes[n].fenced_soon) continue;
    if (!resource.on[n]->caused_fencing) return n;
    if (!banned) banned = n;
  }
  if (banned) return banned;
  return resource.nowhere ? std::nullopt : picture.held(resource);
}

}  // namespace duet::oracle

// SPDX-License-Identifier: Apache-2.0
// Location constraints, stickiness, bans by failures, state of the node.
#include "core/policy/verdict.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/operating_state.hpp"
#include "core/model/state/script_state.hpp"
#include "core/policy/crash_loop.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/promotion.hpp"
#include "core/policy/rule_ban.hpp"
#include "core/policy/start_retry.hpp"
#include "core/policy/trouble.hpp"
#include "core/policy/unfit_nodes.hpp"

namespace duet::policy {

namespace {

const FailureRecord* failure_with(const ResourceOnNode& place, Action action) {
  const auto it = std::find_if(place.failures.begin(), place.failures.end(),
                               [&](const FailureRecord& failure) { return failure.action == action; });
  return it == place.failures.end() ? nullptr : &*it;
}

std::string last_failure(const ResourceOnNode& place, const std::string& node) {
  return place.failures.empty() ? "a failure on " + node : describe(place.failures.back(), node);
}

void failures(const Picture& picture, const Resource& resource, std::size_t node, bool managed, NodeVerdict& verdict) {
  const ResourceOnNode& place = *resource.on[node];
  if (!place.hard_ban && place.failures.empty()) return;
  const std::string& name = picture.nodes[node].name;
  const std::string cleanup = formatted("duet resource cleanup {}", resource.id());
  if (place.hard_ban) forbid(verdict, {Reason::hard_failure, last_failure(place, name)}, cleanup);
  if (has_reached_threshold(resource.options, place)) {
    const FailureRecord* start = failure_with(place, Action::start);
    if (start != nullptr && start->count >= Score::infinite) {
      const bool lasts =
          !is_retriable(picture.input.config, picture.input.state, resource.id(), picture.nodes[node].id);
      forbid(verdict,
             {Reason::start_failed,
              describe(*start, name) + (lasts ? " (start-failure-is-fatal: no retry until a cleanup or expiry)" : "")},
             cleanup);
    } else {
      forbid(verdict,
             {Reason::migration_threshold,
              formatted("it failed {} on {}, migration-threshold is {}",
                        place.fail_count() == 1 ? "once" : Score{place.fail_count()}.text() + " times", name,
                        Score{resource.options.migration_threshold}.text())},
             cleanup);
    }
  }
  const bool banned = !place.failures.empty() && managed &&
                      worst_on_fail(picture.input.config, *resource.primitive, place) == OnFail::ban;
  if (banned) {
    forbid(verdict, {Reason::on_fail_ban, last_failure(place, name) + " (on-fail=ban)"}, cleanup);
  }
}

/// It keeps failing right after its start there, or does not answer, and is to try the other node.
bool should_leave_crash_loop(const Assessment& facts, std::size_t i, std::size_t node) {
  const Resource& resource = facts.picture.resources[i];
  const ResourceOnNode& place = *resource.on[node];
  return (place.quick_failures >= quick_failures_to_move || place.unanswered_starts > 0) &&
         !resource.options.has_migration_threshold && !facts.at(i, node).is_unmanaged();
}

/// Bans that hold without a failure on record.
void lasting_bans(const Picture& picture, const Resource& resource, std::size_t node, bool leaves_fenced_node,
                  bool leaves_crash_loop, NodeVerdict& verdict) {
  const ResourceOnNode& place = *resource.on[node];
  const std::string& name = picture.nodes[node].name;
  const auto cleanup = [&] { return formatted("duet resource cleanup {}", resource.id()); };
  if (place.unavailable) {
    forbid(verdict, {Reason::unavailable, describe({Action::probe, Duration{0}, 0, *place.unavailable}, name)},
           cleanup());
  }
  if (place.caused_fencing && leaves_fenced_node) {
    forbid(verdict, {Reason::caused_fencing, formatted("{} was fenced because of this resource", name)}, cleanup());
  }
  if (leaves_crash_loop) {
    forbid(verdict,
           {Reason::crash_loop,
            place.unanswered_starts > 0
                ? formatted("its check never passed after its last start on {}", name)
                : formatted("it failed {} times in a row on {} right after its start", place.quick_failures, name)},
           cleanup());
  }
}

void forbid_by_location(const Picture& picture, const LocationConstraint& constraint, const std::string& node,
                        NodeVerdict& verdict) {
  const ClusterConfig& config = picture.input.config;
  std::string text =
      formatted("constraint {} keeps {}{} away from {}", constraint.id,
                constraint.role == ResourceRole::promoted ? "the promoted " : "", constraint.resource, node);
  std::string fix = formatted("duet constraint delete {}", constraint.id);
  if (const auto rule = std::ranges::find(config.rules, constraint.id, &LocationRule::id); rule != config.rules.end()) {
    RuleBan ban = explain_rule_ban(picture.input, *rule, *config.node(constraint.node));
    text += formatted(" ({}): {}", escape_line(rule->expression, 200), ban.values);
    fix = std::move(ban.advice);
  }
  if (is_ban_or_move(constraint.id)) {
    fix = formatted("duet resource clear {} {}", constraint.resource, node);
  }
  forbid(verdict, {Reason::location, std::move(text)}, std::move(fix));
}

/// A wish for a group counts once, with its first member; stickiness adds up over the members.
bool counts_here(const Resource& resource, const LocationConstraint& constraint) {
  const bool of_group = resource.group != nullptr && constraint.resource != resource.id();
  return !of_group || resource.member.leads;
}

void add_node_health(const Resource& resource, const NodeInfo& node, NodeVerdict& verdict) {
  const Score score = node.health.score;
  if (resource.is_role || (score < Score{} && resource.options.allows_unhealthy_nodes)) return;
  if (score.is_minus_infinity()) {
    forbid(verdict, {Reason::unhealthy, formatted("{} on {}", node.health.worst, node.name)});
  } else if (resource.member.leads) {
    verdict.score = verdict.score + score;
  }
}

/// A tracker without a weight bars the whole group, as a fault does in keepalived's sync group.
void add_trackers(const Picture& picture, const Resource& resource, const NodeInfo& node, NodeVerdict& verdict) {
  for (const Tracker& tracker : picture.units[resource.unit].trackers) {
    if (tracker.is_implied()) continue;
    const TrackerVerdict tracked = verdict_on(picture.input.state, tracker, node.id);
    if (is_fault(tracker, tracked)) {
      forbid(verdict, {Reason::tracker, verdict_sentence(tracker, tracked, node.name)},
             formatted("repair what it tests, or: duet resource untrack {} {}", tracker.owner, tracker.name));
    } else if (resource.counts_weight_of(tracker)) {
      verdict.score = verdict.score + Score{weight_in_force(tracker, tracked)};
    }
  }
}

void locations(const Picture& picture, const Resource& resource, std::size_t node, NodeVerdict& verdict) {
  const NodeInfo& info = picture.nodes[node];
  add_node_health(resource, info, verdict);
  add_trackers(picture, resource, info, verdict);
  bool named = false;
  for (const LocationConstraint* constraint : resource.locations) {
    if (constraint->node != info.id) continue;
    named = true;
    if (constraint->score.is_minus_infinity()) {
      forbid_by_location(picture, *constraint, info.name, verdict);
    } else if (counts_here(resource, *constraint)) {
      verdict.score = verdict.score + constraint->score;
    }
  }
  if (!picture.options.symmetric_cluster && !named && !resource.is_role) {
    forbid(verdict, {Reason::opt_in, formatted("symmetric-cluster is false and no constraint allows {}", info.name)},
           formatted("duet constraint location {} prefers {}=0", resource.id(), info.name));
  }
}

}  // namespace

void forbid(NodeVerdict& verdict, Why why, std::string fix) {
  verdict.allowed = false;
  verdict.score = Score::minus_infinity();
  verdict.why.push_back(std::move(why));
  if (!fix.empty()) verdict.fix.push_back(std::move(fix));
}

std::optional<LastResort> next_resort(const Assessment& facts, std::size_t i, LastResort accepted) {
  std::optional<LastResort> next;
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    if (accepted < LastResort::fenced_node && facts.at(i, n).state->caused_fencing) return LastResort::fenced_node;
    if (accepted < LastResort::crash_loop && should_leave_crash_loop(facts, i, n)) next = LastResort::crash_loop;
  }
  return next;
}

bool is_banned_from(const Picture& picture, const Resource& resource, std::size_t node) {
  NodeVerdict verdict;
  verdict.allowed = resource.may_be_on(node);
  failures(picture, resource, node, true, verdict);
  lasting_bans(picture, resource, node, true, false, verdict);
  locations(picture, resource, node, verdict);
  return !verdict.allowed;
}

bool is_excluded_from(const Picture& picture, const Resource& resource, std::size_t node) {
  NodeVerdict verdict;
  verdict.allowed = true;
  locations(picture, resource, node, verdict);
  return !verdict.allowed;
}

NodeVerdict own_verdict(const Assessment& facts, std::size_t i, std::size_t node, LastResort accepted, bool unscored) {
  const Picture& picture = facts.picture;
  const Resource& resource = picture.resources[i];
  const NodeStatus& status = facts.nodes[node];
  const NodeInfo& info = picture.nodes[node];
  NodeVerdict verdict;
  verdict.allowed = true;
  if (!resource.may_be_on(node)) {
    forbid(verdict, {Reason::instance, "this instance belongs to the other node"});
    return verdict;
  }
  if (status.obstacle) forbid(verdict, *status.obstacle, status.obstacle_fix);
  if (info.maintenance && !facts.at(i, node).is_active()) {
    const bool cluster = picture.options.maintenance_mode;
    forbid(
        verdict,
        {Reason::maintenance, cluster ? "the cluster is in maintenance" : formatted("{} is in maintenance", info.name)},
        cluster ? "duet property set maintenance-mode=false" : formatted("duet node unmaintenance {}", info.name));
  }
  if (const Impairment* lack = unfitness(facts, i, node))
    forbid(verdict, {Reason::unfit, impairment_text(info.name, *lack)});
  if (!resource.is_role) failures(picture, resource, node, !facts.at(i, node).is_unmanaged(), verdict);
  lasting_bans(picture, resource, node, accepted < LastResort::fenced_node,
               accepted < LastResort::crash_loop && should_leave_crash_loop(facts, i, node), verdict);
  if (verdict.allowed && facts.at(i, node).is_current) verdict.score = verdict.score + resource.options.stickiness;
  locations(picture, resource, node, verdict);
  if (resource.is_role) add_promotion_score(facts, i, node, unscored, verdict);
  return verdict;
}

}  // namespace duet::policy

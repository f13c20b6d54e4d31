// SPDX-License-Identifier: Apache-2.0
// See retries.hpp.
#include "core/node/resources/retries.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/readiness.hpp"
#include "core/policy/crash_loop.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/role_results.hpp"

namespace duet::node {

namespace {

/// Time for the failed result, which duet-execd sent before its hint, to come back through the stream.
constexpr Duration network_hint_lasts = 10s;
constexpr Duration resend_after = 5s;

bool is_banned_by_failure(const ResourceOnNode& place, const ResourceOptions& options) {
  return has_reached_threshold(options, place) || place.hard_ban || place.unavailable ||
         std::ranges::contains(place.failures, Action::start, &FailureRecord::action);
}

}  // namespace

void RetryTimers::start_ended(const ObjectId& resource) {
  started_.insert_or_assign(resource, now());
  unanswered_.insert(resource);
}

void RetryTimers::checks_reported(const Fitness& of_executor) {
  silent_.clear();
  for (const Primitive& primitive : config_.effective().primitives) {
    const auto verdict = of_executor.check_of(primitive.id);
    if (verdict && verdict->empty()) unanswered_.erase(primitive.id);
    if (verdict && !verdict->empty()) silent_.insert(primitive.id);
  }
}

bool RetryTimers::has_never_answered(const ObjectId& resource) const {
  return unanswered_.contains(resource) && silent_.contains(resource);
}

/// One attempt of a check can take longer than a resource needs to count as stable.
bool RetryTimers::awaits_first_verdict(const ObjectId& resource) const {
  const Primitive* primitive = config_.primitive(resource);
  const ResourceOnNode* on = state_.find(resource, self());
  return on != nullptr && on->unanswered_starts > 0 && unanswered_.contains(resource) && primitive != nullptr &&
         !check_settings(primitive->meta).empty();
}

bool RetryTimers::is_soon_after_start(const ObjectId& resource) const {
  const auto started = started_.find(resource);
  return has_never_answered(resource) || (started != started_.end() && now() - started->second < limits::stable_after);
}

bool RetryTimers::delays(const PlannedOp& start) {
  const ResourceOnNode* on = state_.find(start.resource, start.node);
  const auto failed = failed_.find({start.resource, start.node});
  if (on == nullptr || failed == failed_.end()) return false;
  const Instant due = failed->second + restart_delay(*on);
  step_.wake_at(due);
  return now() < due;
}

void RetryTimers::network_is_back(const ObjectId& resource) {
  network_back_.insert_or_assign(resource, now() + network_hint_lasts);
}

void RetryTimers::follow_state() {
  std::erase_if(started_, [this](const auto& item) { return !state_.resources.contains(item.first); });
  std::erase_if(unanswered_, [this](const ObjectId& id) { return !state_.resources.contains(id); });
  std::erase_if(failed_, [this](const auto& item) { return !state_.resources.contains(item.first.first); });
  std::map<ObjectId, Instant> stable_at;
  for (const auto& [id, resource] : state_.resources) {
    const auto on = resource.on.find(self());
    if (on == resource.on.end() || on->second.quick_failures + on->second.unanswered_starts + on->second.retries == 0)
      continue;
    if (on->second.activity != Activity::running || on->second.pending) continue;
    const Primitive* primitive = config_.primitive(id);
    if (primitive != nullptr && has_failed_in_role(*primitive, on->second) && is_promotable(config_.effective(), id))
      continue;
    const auto known = stable_at_.find(id);
    stable_at[id] = known == stable_at_.end() ? now() + limits::stable_after : known->second;
  }
  stable_at_ = std::move(stable_at);
}

void RetryTimers::poll() {
  if (plan_status_.is_new()) follow_state();
  for (auto& [id, due] : stable_at_) {
    if (silent_.contains(id) || awaits_first_verdict(id)) due = now() + limits::stable_after;
    if (now() >= due && channel_.send(FailureExpired{id, self(), FailureExpired::Cause::stable})) {
      due = now() + resend_after;
    }
    step_.wake_at(due);
  }
  // A start that has failed for want of a rolled-out file is tried again once that has arrived.
  const auto peer = config_.peer();
  const auto owed = peer ? owed_files(state_.node(*peer)) : std::vector<RolledOutFile>{};
  for (const RolledOutFile& file : owed) network_is_back(file.resource);
  std::erase_if(network_back_, [&](const auto& hint) {
    if (std::ranges::contains(owed, hint.first, &RolledOutFile::resource)) return false;
    const ResourceOnNode* on = state_.find(hint.first, self());
    const Primitive* primitive = config_.primitive(hint.first);
    if (on == nullptr || primitive == nullptr || now() > hint.second) return true;
    // Any other on-fail asks for an administrator.
    const auto on_fail = worst_on_fail(config_.effective(), *primitive, *on);
    return on_fail.value_or(OnFail::restart) == OnFail::restart &&
           is_banned_by_failure(*on, resource_options(config_.effective(), *primitive)) &&
           channel_.send(FailureExpired{hint.first, self(), FailureExpired::Cause::network_back});
  });
}

}  // namespace duet::node

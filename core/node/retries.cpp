// SPDX-License-Identifier: Apache-2.0
// See retries.hpp.
#include "core/node/retries.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/model/clone.hpp"
#include "core/policy/crash_loop.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/role_results.hpp"

namespace duet::node {

namespace {

/// For the failed result, which duet-execd sent before its hint, to come back through the stream.
constexpr Duration network_hint_lasts = 10s;
constexpr Duration resend_after = 5s;

bool is_banned_by_failure(const ResourceOnNode& place, const ResourceOptions& options) {
  return has_reached_threshold(options, place) || place.hard_ban || place.unavailable ||
         std::ranges::count(place.failures, Action::start, &FailureRecord::action) > 0;
}

}  // namespace

bool RetryTimers::is_soon_after_start(const ObjectId& resource) const {
  const auto started = started_.find(resource);
  return started != started_.end() && now() - started->second < limits::stable_after;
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
  std::erase_if(failed_, [this](const auto& item) { return !state_.resources.contains(item.first.first); });
  std::map<ObjectId, Instant> stable_at;
  for (const auto& [id, resource] : state_.resources) {
    const auto on = resource.on.find(self());
    if (on == resource.on.end() || on->second.quick_failures == 0) continue;
    if (on->second.activity != Activity::running || on->second.pending) continue;
    const Primitive* primitive = config_.effective().primitive(id);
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
    if (now() >= due && channel_.send(FailureExpired{id, self(), FailureExpired::Cause::stable})) {
      due = now() + resend_after;
    }
    step_.wake_at(due);
  }
  std::erase_if(network_back_, [this](const auto& hint) {
    const ResourceOnNode* on = state_.find(hint.first, self());
    const Primitive* primitive = config_.effective().primitive(hint.first);
    if (on == nullptr || primitive == nullptr || now() > hint.second) return true;
    // Any other on-fail asks for an administrator.
    const auto on_fail = worst_on_fail(config_.effective(), *primitive, *on);
    return on_fail.value_or(OnFail::restart) == OnFail::restart &&
           is_banned_by_failure(*on, resource_options(config_.effective(), *primitive)) &&
           channel_.send(FailureExpired{hint.first, self(), FailureExpired::Cause::network_back});
  });
}

}  // namespace duet::node

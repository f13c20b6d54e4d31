// SPDX-License-Identifier: Apache-2.0
// See start_retries.hpp.
#include "core/node/resources/start_retries.hpp"

#include <algorithm>

#include "core/policy/start_retry.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

/// Between any two questions to the policy, each of which can cost two plans. It also lets one retry begin before the
/// next is judged.
constexpr Duration retry_question_pause = 100ms;
/// Between two questions about the same failure. It repeats a message that was lost.
constexpr Duration retry_question_interval = 1s;

}  // namespace

void StartRetries::follow_state() {
  std::map<Place, Timer> timers;
  for (const auto& [id, resource] : state_.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.failures.empty() || !is_retriable(config_.effective(), state_, id, node)) continue;
      const auto known = timers_.find({id, node});
      Timer& timer = timers[{id, node}] = known == timers_.end() ? Timer{now()} : known->second;
      timer.is_refused = false;
    }
  }
  timers_ = std::move(timers);
}

/// A node that has become ready waits only for the first delay, which bounds the retries if its readiness flaps.
void StartRetries::schedule(const Place& place, Timer& timer) const {
  const auto& [id, node] = place;
  // A node that is alone sends no heartbeat, so the shared state lacks its report.
  const auto& readiness = (node == self() ? heartbeat_.fitness() : state_.node(node).fitness).readiness;
  const bool is_unready = readiness && std::ranges::any_of(readiness->faults, [&](const auto& fault) {
                            return fault.resource == place.first;
                          });
  timer.was_unready = timer.was_unready || is_unready;
  const ResourceOnNode* on = state_.find(id, node);
  timer.due =
      timer.failed + (on == nullptr || (timer.was_unready && !is_unready) ? first_retry_delay : retry_delay(*on));
}

void StartRetries::consider(const Place& place, Timer& timer) {
  const auto failures = start_retry(planner_.input(), place.first, place.second);
  for (const auto& [id, node] : failures) channel_.send(FailureExpired{id, node, FailureExpired::Cause::retry});
  timer.is_refused = failures.empty();
  timer.considered = now();
  paused_until_ = now() + retry_question_pause;
  step_.wake_at(paused_until_);
}

void StartRetries::poll() {
  if (plan_status_.is_new()) follow_state();
  const auto turn_of = [](const Timer& timer) {
    return std::max(timer.due, timer.considered + retry_question_interval);
  };
  auto next = timers_.end();
  for (auto one = timers_.begin(); one != timers_.end(); ++one) {
    schedule(one->first, one->second);
    if (!one->second.is_refused && (next == timers_.end() || turn_of(one->second) < turn_of(next->second))) next = one;
  }
  if (next == timers_.end() || acting_coordinator(state_) != self() || !channel_.can_send() || channel_.is_merging())
    return;
  const Instant turn = std::max(turn_of(next->second), paused_until_);
  if (now() < turn) return step_.wake_at(turn);
  consider(next->first, next->second);
}

std::vector<RetryTime> StartRetries::times(Instant at) const {
  std::vector<RetryTime> all;
  all.reserve(timers_.size());
  for (const auto& [place, timer] : timers_)
    all.push_back({place.first, place.second, (std::max(timer.due, at) - at) / 1ms});
  return all;
}

}  // namespace duet::node

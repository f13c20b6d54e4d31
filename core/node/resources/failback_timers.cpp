// SPDX-License-Identifier: Apache-2.0
// See failback_timers.hpp.
#include "core/node/resources/failback_timers.hpp"

#include <utility>

#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr Duration failback_resend = 5s;  ///< in case the message is lost

}  // namespace

void FailbackTimers::follow_plan() {
  const std::map<ObjectId, Timer> before = std::exchange(timers_, {});
  const ClusterConfig& config = config_.effective();
  if (acting_coordinator(state_) != self() || !has_failback_delays(config)) return;
  for (const auto& [id, placed] : planner_.plan().placement) {
    if (placed.why.reason != Reason::failback_delay || placed.failback_delay == Duration{0}) continue;
    const NodeId target = placed.node == self() ? *config_.peer() : self();
    const ResourceOnNode* there = state_.find(id, target);
    if (there == nullptr || there->failback_due) continue;
    const auto known = before.find(id);
    timers_.emplace(id, Timer{target, placed.failback_delay, known == before.end() ? now() : known->second.since});
  }
}

void FailbackTimers::poll() {
  if (plan_status_.is_new()) follow_plan();
  for (auto& [id, timer] : timers_) {
    if (now() >= timer.since + timer.delay &&
        channel_.send(FailureExpired{id, timer.target, FailureExpired::Cause::failback})) {
      timer.since = now() + failback_resend - timer.delay;
    }
    step_.wake_at(timer.since + timer.delay);
  }
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// See planner.hpp.
#include "core/node/base/planner.hpp"

#include <algorithm>

#include "core/fencing/answer.hpp"
#include "core/policy/favoured.hpp"
#include "core/policy/plan.hpp"

namespace duet::node {

namespace {

constexpr std::size_t large_configuration = 32;
constexpr std::size_t busy_operations = 16;
constexpr Duration pause_per_resource = 250us;
constexpr int exit_not_running = 7;

bool is_busy(const ClusterState& state) {
  std::size_t pending = 0;
  for (const auto& [id, resource] : state.resources) {
    for (const auto& [node, on] : resource.on) {
      if (on.pending && ++pending > busy_operations) return true;
    }
  }
  return false;
}

}  // namespace

bool Planner::is_routine(const StreamMessage& message) const {
  if (state_.resources.size() < large_configuration || !demands_.empty()) return false;
  if (std::holds_alternative<Order>(message.body)) return is_busy(state_);
  const auto* result = std::get_if<OpResult>(&message.body);
  const ResourceOnNode* on = result == nullptr ? nullptr : state_.find(result->resource, message.sender);
  if (on == nullptr || on->promotion != Promotion::none) return false;
  const bool runs = on->activity == Activity::running;
  const bool looked = result->action == Action::monitor || result->action == Action::probe;
  const bool as_expected = result->outcome.status == OpStatus::voided ||
                           exited_with(result->outcome, looked && !runs ? exit_not_running : 0);
  return as_expected && (result->action == Action::monitor || is_busy(state_));
}

PolicyInput Planner::input() const {
  const auto& unsafe = transport_.findings();
  // The group reports a loss first. Nothing must be stopped for a quorum that the node may well keep.
  if (view_.is_quorate() && !view_.may_decide() && config_.options().no_quorum_policy == NoQuorumPolicy::stop)
    return {config_.effective(), state_, true, "corosync has not reported the quorum after the loss yet"};
  return {config_.effective(), state_, view_.may_decide(), unsafe.empty() ? "" : unsafe.front().text};
}

void Planner::poll() {
  if (!plan_status_.is_outdated()) {
    if (!plan_status_.is_postponed()) return;
    const Instant due = renewed_at_ + pause_per_resource * std::ssize(state_.resources);
    if (now() < due) return step_.wake_at(due);
  }
  renewed_at_ = now();
  if (demand_against(self()) != nullptr) targeted_until_ = now() + delay_.value() / 2;
  demands_ = fence_demands(input());
  plan_.reset();
  favoured_.reset();
  device_delays_.reset();
  plan_status_.renewed();
}

const Plan& Planner::plan() {
  if (plan_) return *plan_;
  plan_ = make_plan(input());
  if (watcher_) watcher_(input(), *plan_);
  return *plan_;
}

const FenceDemand* Planner::demand_against(NodeId node) const {
  const auto found = std::ranges::find(demands_, node, &FenceDemand::target);
  return found == demands_.end() ? nullptr : &*found;
}

bool Planner::is_targeted() const {
  return demand_against(self()) != nullptr || now() < targeted_until_;
}

NodeId Planner::favoured() {
  const auto other = config_.peer();
  const auto joined = [this](NodeId id) { return state_.node(id).membership == Membership::joined; };
  if (!other || !joined(self()) || !joined(*other)) return {};
  if (plan_status_.is_outdated() || plan_status_.is_postponed() || !favoured_) {
    favoured_ = duet::favoured(config_.effective(), state_, self(), *other).node;
  }
  return *favoured_;
}

DelaySpread Planner::device_delays() {
  if (plan_status_.is_outdated() || !device_delays_) {
    device_delays_ = delay_spread(config_.effective(), state_, fencer_.agents());
  }
  return *device_delays_;
}

}  // namespace duet::node

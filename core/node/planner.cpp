// SPDX-License-Identifier: Apache-2.0
// See planner.hpp.
#include "core/node/planner.hpp"

#include <algorithm>

#include "core/fencing/race.hpp"
#include "core/policy/favoured.hpp"
#include "core/policy/plan.hpp"

namespace duet::node {

PolicyInput Planner::input() const {
  const auto& unsafe = transport_.findings();
  return {config_.effective(), state_, view_.may_decide(), unsafe.empty() ? std::string{} : unsafe.front().text};
}

void Planner::poll() {
  if (!plan_status_.is_outdated()) return;
  if (demand_against(self()) != nullptr) targeted_until_ = now() + fence_delay(config_.options()) / 2;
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
  if (plan_status_.is_outdated() || !favoured_) {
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

// SPDX-License-Identifier: Apache-2.0
// See overdue_peer.hpp.
#include "core/node/fencing/overdue_peer.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/decision.hpp"
#include "core/xvm/host_mark.hpp"

namespace duet::node {

std::vector<DeviceStep> OverduePeerCheck::power_state_steps(const Node& target) const {
  const auto tells_power_state = [this](const DeviceStep& step) {
    // A device that resets the machine leaves it on, so its power state proves nothing.
    const FenceAgent* agent = find_agent(fencer_.agents(), step.agent);
    return agent != nullptr && agent->offers("status") && !step.resets && states_.trusts_off(step, met_duet_virtd_);
  };
  for (DeviceLevel& level : device_levels(config_.effective(), target, {}, state_, fencer_.agents())) {
    std::erase_if(level.steps, [](const DeviceStep& step) { return step.heuristic; });
    if (std::ranges::all_of(level.steps, tells_power_state)) return std::move(level.steps);
    // Do not query later levels: their "off" would make this level fence without a delay. fence_kdump only listens.
    const auto strikes = [](const DeviceStep& step) { return step.agent != "fence_kdump"; };
    if (std::ranges::any_of(level.steps, strikes) && !mutant::active("PM23")) break;
  }
  return {};
}

void OverduePeerCheck::on_fence_agent_ended(const RunEnded& ended) {
  met_duet_virtd_ = met_duet_virtd_ || xvm::names_duet_virtd(ended.output);
}

void OverduePeerCheck::poll(NodeId target) {
  const NodeState& node = state_.node(target);
  const auto heard = peer_.last_heard(target);
  const bool expected = node.membership == Membership::joined && view_.in_group(target) && heard;
  if (!expected || !heartbeat_.is_fresh() || channel_.is_solo() || !power_.is_idle() || fencer_.begun()) return;
  const Instant allowed = mutant::active("PM15") ? Instant{} : states_.next_allowed(PowerStates::Reason::overdue);
  const Instant due = std::max(*heard + heartbeat_overdue, allowed);
  if (now() < due) return step_.wake_at(due);
  if (!config_.options().power_state_check || config_.fencing_is_cancelled(target)) return;
  if (!config_.may_fence(view_.may_decide())) return;
  const Node* config = config_.effective().node(target);
  auto steps = config == nullptr ? std::vector<DeviceStep>{} : power_state_steps(*config);
  if (steps.empty()) return;
  power_.begin({.target = target,
                .boot = node.incarnation.boot,
                .text = "lost: it is silent, and its fence device reports it as off",
                .since = *heard,
                .steps = std::move(steps),
                .by_silence = true});
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// A heartbeat that is overdue is a reason to ask the fence device, long before corosync gives the peer up (S4(g)). The
// answer is judged as after a host's notice (notices.cpp): "off" is a cause, and anything else changes nothing.
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {

constexpr Duration heartbeat_overdue_after = limits::tick_interval + 250ms;

}  // namespace

/// The supplies of the first level that can tell whether the machine has power; empty if there is none.
std::vector<DeviceStep> NodeCore::Impl::power_state_steps(const Node& target) const {
  const auto tells_power_state = [this](const DeviceStep& step) {
    // A fabric device says "off" of a running node whose port is closed, and a reset leaves no state to ask about.
    const FenceAgent* agent = find_agent(fencer_.agents(), step.agent);
    return agent != nullptr && agent->offers("status") && (!step.fabric || mutant::active("PM16")) && !step.resets;
  };
  for (DeviceLevel& level : device_levels(effective_, target, {}, state_, fencer_.agents())) {
    std::erase_if(level.steps, [](const DeviceStep& step) { return step.heuristic; });
    if (std::ranges::all_of(level.steps, tells_power_state)) return std::move(level.steps);
  }
  return {};
}

void NodeCore::Impl::suspect_overdue_peer(NodeId target) {
  const NodeState& node = state_.nodes[target];
  const auto heard = heard_.find(target);
  const bool expected = node.membership == Membership::joined && in_view(target) && heard != heard_.end();
  if (!expected || must_prove_fresh_ || solo_stream_ || notice_ || next_notice_ || fencer_.begun()) return;
  const Instant allowed = mutant::active("PM15") ? Instant{} : power_queries_.next_allowed();
  const Instant due = std::max(heard->second + heartbeat_overdue_after, allowed);
  if (now_ < due) return wake_at(due);
  if (!options_.power_state_check || !may_fence_by_itself() || fencing_is_stopped(target)) return;
  power_queries_.spend(now_);
  const Node* config = effective_.node(target);
  auto steps = config == nullptr ? std::vector<DeviceStep>{} : power_state_steps(*config);
  if (steps.empty()) return;
  look_into({.target = target,
             .boot = node.incarnation.boot,
             .text = "lost: it is silent, and its fence device reports it as off",
             .came = heard->second,
             .steps = std::move(steps),
             .by_silence = true});
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See unfencing.hpp.
#include "core/node/fencing/unfencing.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

/// With fencing disabled no node closes a port, so the devices are not touched.
void UnfenceController::follow_own_ports() {
  const ClusterConfig& config = config_.effective();
  std::vector<DeviceStep> steps;
  const Node* own = config.node(self());
  for (const FenceDevice& device : config.devices) {
    const FenceAgent* agent = find_agent(fencer_.agents(), device.agent);
    if (own == nullptr || !config_.options().stonith_enabled || !is_fabric(device, agent)) continue;
    if (!usable_for(config, device, agent, *own) || lists_without(device, *own, state_)) continue;
    for (DeviceStep& step : device_steps(config, device, *own, agent)) steps.push_back(std::move(step));
  }
  unfencer_.follow(steps);
}

Unfencer::Mode UnfenceController::mode(NodeId other) {
  using Mode = Unfencer::Mode;
  if (fencer_.begun() && !fencer_.backs_off()) return Mode::rest;  // many devices have one session only
  const NodeState& own = state_.node(self());
  const NodeState& peer = state_.node(other);
  const bool peer_is_down = peer.evidence || !has_had_a_boot(peer);
  if (!peer_is_down && (peer.unclean || planner_.is_targeted() || manual_.targets_this_node())) return Mode::watch;
  const bool joined = own.membership == Membership::joined && own.incarnation == step_.incarnation();
  if (!joined || channel_.is_merging() || state_.fork) return Mode::rest;
  const bool accepted = peer.membership == Membership::joined && heartbeat_.is_accepted_by(other);
  return peer_is_down || accepted ? Mode::unfence : Mode::rest;
}

void UnfenceController::poll(NodeId other) {
  if (plan_status_.is_new()) follow_own_ports();
  // Only a new exchange of hellos, which would name a fencing of this boot, justifies opening a port a second time.
  if (channel_.awaits_hellos()) unfencer_.recheck();
  const Unfencer::Mode wanted = unfencer_.has_ports() ? mode(other) : Unfencer::Mode::rest;
  for (ExecRequest& request : unfencer_.advance(wanted, step_.identity().name, now(), runs_.counter())) {
    step_.execute(std::move(request));
  }
  for (const Unfencer::Note& note : unfencer_.take_notes()) {
    if (note.repeated) continue;
    const bool ok = note.error.empty();
    const EventFacts facts{EventAction::unfence, ok ? EventResult::ok : EventResult::failed, note.error};
    step_.log(ok ? Level::notice : Level::error, note.device + ": ", event_sentence(facts));
    events_.record({.kind = EventKind::node, .node = self(), .subject = note.device}, facts);
    devices_.check_now(note.device);
  }
  if (wanted != Unfencer::Mode::watch) return;
  // If this node is cut off, resources that still run here, such as an address, are about to start on the peer too.
  const ClusterConfig& config = config_.effective();
  const auto levels = device_levels(config, *config.node(self()), {}, state_, fencer_.agents());
  const auto cut =
      std::ranges::find_if(levels, [this](const DeviceLevel& level) { return unfencer_.is_cut_by(level); });
  if (cut != levels.end()) self_fence_.begin(formatted("it has been cut off through {}", cut->steps.back().device));
}

/// Until an agent has returned its metadata it may turn out to be a fabric agent.
bool UnfenceController::is_pending() const {
  if (!config_.options().stonith_enabled || !config_.peer()) return false;
  return !unfencer_.is_done() || std::ranges::any_of(config_.effective().devices, [this](const FenceDevice& device) {
    return device_enabled(device) && agents_.awaits(device.agent);
  });
}

}  // namespace duet::node

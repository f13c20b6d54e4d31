// SPDX-License-Identifier: Apache-2.0
// When this node may open its own ports on fabric devices, and what it does when the peer has closed them (ADR 0038).
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/fencing/device_use.hpp"
#include "core/model/fence_cover.hpp"
#include "core/node/impl.hpp"
#include "core/replica/membership.hpp"

namespace duet {

/// Without fencing nobody closes a port, and the devices are not touched.
void NodeCore::Impl::follow_own_ports() {
  std::vector<DeviceStep> steps;
  const Node* self = effective_.node(identity_.id);
  for (const FenceDevice& device : effective_.devices) {
    const FenceAgent* agent = find_agent(fencer_.agents(), device.agent);
    if (self == nullptr || !options_.stonith_enabled || !is_fabric(device, agent)) continue;
    if (!usable_for(effective_, device, agent, *self) || lists_without(device, *self, state_)) continue;
    for (DeviceStep& step : device_steps(effective_, device, *self, agent)) steps.push_back(std::move(step));
  }
  unfencer_.follow(steps);
}

/// A node that has fenced its peer multicasts nothing more. So a heartbeat of the peer that follows one of ours, sent
/// since our last pause, shows that it had not fenced us by then.
bool NodeCore::Impl::peer_accepts_us(NodeId other) const {
  const auto own = std::find_if(digests_.begin(), digests_.end(), [this](const TickDigest& tick) {
    return tick.sender == identity_.id && tick.number >= proving_tick_;
  });
  const auto heard = heard_.find(other);
  return !must_prove_fresh_ && heard != heard_.end() && now_ - heard->second < 2 * limits::tick_interval &&
         std::any_of(own, digests_.end(), [&](const TickDigest& tick) { return tick.sender == other; });
}

Unfencer::Mode NodeCore::Impl::unfencing_mode(NodeId other) {
  using Mode = Unfencer::Mode;
  if (fencer_.begun() && !fencer_.backs_off()) return Mode::rest;  // many devices have one session only
  const NodeState& self = state_.nodes[identity_.id];
  const NodeState& peer_state = state_.nodes[other];
  const bool peer_is_down = peer_state.evidence || !has_had_a_boot(peer_state);
  const bool peer_is_lost = !peer_is_down && peer_state.unclean;
  if (peer_is_lost || (!peer_is_down && (is_targeted() || now_ < fence_asked_until_))) return Mode::watch;
  const bool joined = self.membership == Membership::joined && self.incarnation == me_;
  if (!joined || syncing_ || awaiting_hellos_ || state_.fork) return Mode::rest;
  const bool accepted = peer_state.membership == Membership::joined && peer_accepts_us(other);
  return peer_is_down || accepted ? Mode::unfence : Mode::rest;
}

void NodeCore::Impl::maintain_unfencing(NodeId other) {
  if (plan_is_new_) follow_own_ports();
  // Only a new exchange of hellos, which would name a fencing of this boot, justifies opening a port a second time.
  if (awaiting_hellos_) unfencer_.recheck();
  const Unfencer::Mode mode = unfencer_.has_ports() ? unfencing_mode(other) : Unfencer::Mode::rest;
  for (ExecRequest& request : unfencer_.advance(mode, identity_.name, now_, fence_run_)) execute(std::move(request));
  for (const Unfencer::Note& note : unfencer_.take_notes()) {
    if (note.repeated) continue;
    const EventFacts facts{EventAction::unfence, note.error.empty() ? EventResult::ok : EventResult::failed,
                           note.error};
    log(note.error.empty() ? Level::notice : Level::error, fmt::format("{}: {}", note.device, event_text(facts)));
    tell({.kind = EventKind::node, .node = identity_.id, .subject = note.device}, facts);
    if (const auto device = devices_.find(note.device); device != devices_.end()) device->second.due = now_;
  }
  if (mode != Unfencer::Mode::watch) return;
  // What still runs here, an address for example, is about to start on the peer too.
  const auto levels = device_levels(effective_, *effective_.node(identity_.id), {}, state_, fencer_.agents());
  const auto cut = std::find_if(levels.begin(), levels.end(),
                                [this](const DeviceLevel& level) { return unfencer_.is_cut_by(level); });
  if (cut != levels.end()) self_fence(fmt::format("it has been cut off through {}", cut->steps.back().device));
}

/// Until an agent has returned its metadata it may turn out to be a fabric agent.
bool NodeCore::Impl::awaits_unfencing() const {
  if (!options_.stonith_enabled || !peer()) return false;
  return !unfencer_.is_done() ||
         std::any_of(effective_.devices.begin(), effective_.devices.end(), [this](const FenceDevice& device) {
           return device_enabled(device) && awaits_metadata(device.agent);
         });
}

}  // namespace duet

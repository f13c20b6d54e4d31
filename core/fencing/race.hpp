// SPDX-License-Identifier: Apache-2.0
// When two nodes fence each other, one must be off before the other strikes (S5). Each has a slot (ADR 0037):
//
//   delays after the loss   0          1              2          3           4          5           6 ...
//                           favoured   not favoured   lower id   higher id   lower id   higher id   lower id
//                                                     `- if it cannot know -´
//                                                                `- a node that missed its slot takes its next one
//
// After a failure a node uses the rest of its first slot, and then each slot of its id.
#pragma once

#include <optional>

#include "core/fencing/fencer.hpp"

namespace duet {

/// priority-fencing-delay, or its default.
[[nodiscard]] Duration fence_delay(const ClusterOptions& options);

struct PeerLoss {
  Instant reported;           ///< by corosync; the slots count from here
  Instant in_time_until;      ///< a wait that begins later would reach into the next slot
  bool after_timeout = true;  ///< a silence came first, so a peer that runs has noticed the loss at the same time
};

struct FenceRace {
  bool has_lower_id = false;
  /// Whether this node was the preferred survivor in the last common state. Empty: the peer may go by another state.
  std::optional<bool> favoured = {};
  std::optional<PeerLoss> loss = {};
  Duration delay{0};  ///< fence_delay(); 0: there are no slots
  bool delay_is_configured = false;
  DelaySpread devices = {};
  bool yields = false;  ///< the ring stalled while the preferred survivor ran, so that node may be late
  bool leaves = false;  ///< this node is shutting down: if it won the race, no node would be left to serve
};

/// The delays of the devices are added to each slot, so that they cannot make up for it.
[[nodiscard]] Duration slot_length(const FenceRace& race);
/// Sets the wait of this node's slot, counted from now.
void wait_for_slot(const FenceRace& race, FenceRequest& request);
/// The same for a machine that corosync has lost, counted from that loss.
void wait_after_loss(const FenceRace& race, Instant now, FenceRequest& request);
/// The first of these slots that does not begin before `earliest`.
[[nodiscard]] Instant next_slot(const LateSlots& slots, Instant origin, Instant earliest);
/// When a power-off that follows a failed one may begin, at `earliest` or later.
[[nodiscard]] Instant next_turn(const LateSlots& slots, Instant origin, Instant earliest);
/// If the first level fails on both nodes, as fence_kdump usually does, the delays of the later levels must not make up
/// for the slots either.
[[nodiscard]] Duration fallback_wait(const FenceRace& race, const FenceRequest& request);

}  // namespace duet

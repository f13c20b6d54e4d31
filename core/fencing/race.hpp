// SPDX-License-Identifier: Apache-2.0
// What a node knows about the fencing race with its peer. schedule.hpp computes the time of each power-off from it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "core/base/limits.hpp"
#include "core/fencing/device.hpp"

namespace duet {

/// The longest delay that Duet chooses by itself. With it, a node still has a slot in each longest back-off (L5).
inline constexpr Duration learnt_delay_max = limits::fence_backoff_max / 2;

/// priority-fencing-delay; if that is not set, the delay that was learnt from slow devices, or the default.
[[nodiscard]] inline Duration fence_delay(const ClusterOptions& options, Duration learnt) {
  return options.priority_fencing_delay.value_or(std::max(learnt, limits::fence_delay_default));
}

/// The delay up to which Duet follows slow devices by itself. Only the administrator can go beyond it.
[[nodiscard]] inline Duration longest_fence_delay(const ClusterOptions& options) {
  return fence_delay(options, learnt_delay_max);
}

struct PeerLoss {
  Instant reported;           ///< when corosync reported the loss; the slots are timed from here
  Instant in_time_until;      ///< a wait that begins later would reach into the next slot
  bool after_timeout = true;  ///< the loss followed a timeout, so a live peer noticed it at the same time
};

/// Why the target may be fencing this node at the same time.
enum class Contest : std::uint8_t {
  none,
  both_failed,  ///< an operation has failed on each node
  silence,      ///< the target is silent, or has not been seen since the start
  loss,         ///< corosync has lost the target's machine
};

/// What a fence device has shown about the race.
enum class RaceProof : std::uint8_t {
  none,
  one_host,  ///< one duet-virtd runs both nodes and lets only one win
  cut_off,   ///< that host also sees that no request can come from the target
  off,       ///< trusted devices report the target as off
};

struct FenceRace {
  bool has_lower_id = false;
  /// Whether this node was the preferred survivor in the last common state. Empty if the nodes may disagree.
  std::optional<bool> favoured = {};
  std::optional<PeerLoss> loss = {};
  Duration delay{0};  ///< fence_delay(); 0: there are no slots
  bool delay_is_configured = false;
  bool delay_is_unsure = false;  ///< `delay` is learnt, and the peer may use either it or the default
  DelaySpread devices = {};
  bool yields = false;  ///< the ring stalled while the preferred survivor ran, so that node may be late
  bool leaves = false;  ///< this node is shutting down: if it won the race, no node would be left to serve
  /// Whether the peer was the preferred survivor in the last common state, agreed or not. Empty before the first one.
  std::optional<bool> peer_was_favoured = {};
  bool was_paused = false;  ///< this node was paused between the peer's last heartbeat and the loss
  bool is_coordinator = false;
  Contest contest = Contest::none;
  bool was_targeted = false;  ///< the peer had a reason to fence this node before the loss
  bool has_promised = false;  ///< the peer may rely on it that this node uses slot 0 only with a turn from its host
  std::optional<Instant> turn = {};  ///< when this node sent the newest request for which it got that turn
};

/// The length of one node's turn to fence. It includes the fence devices' own delays, which could otherwise make both
/// nodes power each other off at the same time.
[[nodiscard]] inline Duration slot_length(const FenceRace& race) {
  return race.delay == Duration{0} ? Duration{0} : race.delay + race.devices.first;
}

}  // namespace duet

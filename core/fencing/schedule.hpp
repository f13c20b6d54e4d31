// SPDX-License-Identifier: Apache-2.0
// When a power-off may begin. If two nodes fence each other, one must be off before the other strikes (S5), so each
// gives its orders only in windows at the start of its own slots. fencing-schedule.md has a row for each Rule.
//
//   slot, from the loss   0          1              2          3           4          5           6 ...
//   belongs to            favoured   not favoured   lower id   higher id   lower id   higher id   lower id
//
// Once the favoured node has promised it, slot 0 belongs to the node that has the turn from the favoured one's host.
#pragma once

#include <cstdint>
#include <optional>

#include "core/fencing/race.hpp"
#include "core/message/turn_report.hpp"

namespace duet {

/// The favoured node's lead. Two corosyncs notice a loss up to 0.56 s apart with a token of 3 s.
inline constexpr Duration favoured_head_start = 800ms;

/// The power-off that is to be scheduled.
struct PowerOff {
  enum class After : std::uint8_t {
    cause,
    failed_level,
    failed_attempt,
    silence,  ///< a device answers again after it has left an order unanswered
    pause,    ///< the host has held the last order, because it has paused the target
    resume,   ///< the host has held the last order, because the target has just resumed
    wait,     ///< pause_before() has passed
  };
  After after = After::cause;
  Instant raised = {};  ///< when the cause arose
  Instant since = {};   ///< when the event in `after` happened
  bool urgent = false;
  std::uint32_t attempts = 0;  ///< attempts begun so far; for the back-off, attempts that failed
  std::size_t level = 0;
  Duration level_delay{0};  ///< DeviceLevel::delay()
  Duration agent_delay{0};  ///< DeviceStep::agent_delay
  RaceProof proof = RaceProof::none;
};

struct Window {
  enum class Rule : std::uint8_t {
    uncontested,
    target_off,
    one_host,
    favoured,
    not_favoured,
    turn,
    no_turn,
    unsure,
    both_failed,
    late,
    last,
    own_slot,
    held,
    resumed,
  };
  Rule rule = Rule::uncontested;
  Instant earliest = {};
  std::optional<Instant> latest = {};  ///< empty: the schedule need not keep this order apart from the peer's
};

[[nodiscard]] Window power_off_window(const FenceRace& race, const PowerOff& order);

/// The window of a power-off against a member that has just been lost. It is that of slot 0, which a node leaves free
/// once it knows that it is to be fenced.
[[nodiscard]] Window window_from_loss(const FenceRace& race, Instant now);

/// The part of the wait that comes before any slot, such as a level's own delay or the back-off.
[[nodiscard]] Duration pause_before(const FenceRace& race, const PowerOff& order);

/// When an order is ended if its device has not answered.
struct OrderDeadline {
  Instant usual;    ///< an order that reaches its device later may strike in the peer's window
  Instant if_slow;  ///< for a device that cannot answer so soon; still before the peer gives its order
};
/// Returns the deadline of a power-off that is ordered `now` in `window`; empty if the window has no end.
[[nodiscard]] std::optional<OrderDeadline> order_deadline(const FenceRace& race, const Window& window,
                                                          Duration agent_delay, Instant now);

/// Whether a node whose cause arises now lets its peer go first.
[[nodiscard]] bool lets_peer_go_first(const FenceRace& race, Instant now);

/// Whether a node that is not favoured, and whose cause arises now, may ask its peer's host for the turn.
[[nodiscard]] bool may_take_peers_turn(const FenceRace& race, Instant now);

/// Turns need slots of an agreed length that Duet has chosen. Empty if these are.
[[nodiscard]] std::optional<TurnState> obstacle_to_turns(const FenceRace& race);

/// The time from the loss to the first slot of this node's id. No wait for a slot is longer.
[[nodiscard]] Duration longest_slot_wait(const FenceRace& race);

/// Completes "delayed because ...".
[[nodiscard]] const char* wait_reason(const FenceRace& race, Window::Rule rule);

}  // namespace duet

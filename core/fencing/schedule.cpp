// SPDX-License-Identifier: Apache-2.0
// See schedule.hpp.
#include "core/fencing/schedule.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet {

namespace {

/// The longest that duet-virtd holds a request after a pause.
constexpr Duration rejoin_hold = 10s;
constexpr Duration hold_asked_again = 1s;
/// An agent that is started at the very end of a window still gets this long.
constexpr Duration shortest_order = 500ms;
/// The default slots and those of any learnt delay have a slot of each node in common this often.
constexpr Duration common_slot_within = 90s;

/// Waits are rounded to tenths of a second, because logs and the status show them.
using Tenths = std::chrono::duration<std::int64_t, std::deci>;

/// Whether the slots count from a loss that the peer has seen too, and the peer's slots may have either length.
bool has_two_grids(const FenceRace& race) {
  return race.delay_is_unsure && race.contest == Contest::loss && race.loss && !mutant::active("LD2");
}

/// The delay that an order and its device must keep to.
Duration usable_delay(const FenceRace& race) {
  return has_two_grids(race) ? limits::fence_delay_default : race.delay;
}

/// The fence device needs half of the delay, and the nodes' slots may differ by a tenth.
Duration window_length(const FenceRace& race) {
  return usable_delay(race) * 2 / 5;
}

/// The slots of one node, for one order.
class Slots {
 public:
  using Rule = Window::Rule;
  Slots(const FenceRace& race, const PowerOff& order) : race_{race}, order_{order} {}

  [[nodiscard]] bool exist() const {
    return race_.contest >= Contest::silence && race_.delay > Duration{0} && !order_.urgent;
  }
  [[nodiscard]] Duration round() const { return 2 * slot_length(race_); }

  [[nodiscard]] Window first() const {
    const Instant now = order_.raised;
    if (order_.urgent) return {Rule::uncontested, now};
    if (race_.contest == Contest::none) return {Rule::uncontested, now + order_.level_delay};
    // The nodes' windows are two slots apart here, because each node counts from its own cause.
    if (race_.contest == Contest::both_failed) {
      // If the peer may use the default delay, the coordinator must be done before that peer's slot 3.
      const Instant first = race_.delay_is_unsure ? origin() + default_slot() : start_of(1);
      return first_from(Rule::both_failed, race_.is_coordinator ? first : start_of(3));
    }
    // A peer that has gone first gets a whole delay to show that it is back.
    if (goes_last()) return first_from(Rule::last, next(late() + round(), now + race_.delay));
    if (const auto turn = in_turn(now)) return *turn;
    if (host_decides()) return behind_one_host();
    if (has_missed_own_slot()) return first_from(Rule::late, next(late(), now + race_.delay));
    const Rule role = !race_.favoured ? Rule::unsure : *race_.favoured ? Rule::favoured : Rule::not_favoured;
    return first_from(needs_turn() ? Rule::no_turn : role, start_of(own()));
  }

  /// The rest of the first slot, or the next slot of this node's id. The agent is started early by its own delay.
  [[nodiscard]] Window at_or_after(Instant ready) const {
    if (const auto turn = in_turn(ready)) return *turn;
    const Instant open = ready + order_.agent_delay - window_length(race_);
    const Duration common = race_.devices.common;
    Instant start = start_of(own()) + common;
    if (start < open) start = next(origin() + longest_slot_wait(race_), open);
    if (has_two_grids(race_)) start = in_both_grids(std::max(start_of(own()), open - common)) + common;
    start = start - order_.agent_delay;
    return {Rule::own_slot, std::max(ready, start), start + window_length(race_)};
  }

  /// A paused target cannot strike, so the order need not wait for a slot.
  [[nodiscard]] Window while_held(Instant ready) const { return {Rule::held, ready, ready + window_length(race_)}; }

  /// The favoured node goes first, also if both nodes are held. The other one also waits for a paused peer that goes
  /// last, because that peer may not know that it is favoured.
  [[nodiscard]] Window after_resume() const {
    const int rounds = was_favoured() || mutant::active("HM16") ? 0 : 3;
    const Instant start =
        in_both_grids(next(late(), order_.since + rejoin_hold + rounds * round())) + order_.level_delay;
    return {Rule::resumed, start, start + window_length(race_)};
  }

 private:
  /// A turn is a slot that begins when it was asked for. The order must keep to its window and to that of slot 0.
  [[nodiscard]] std::optional<Window> in_turn(Instant ready) const {
    if (!race_.turn || !exist() || goes_last() || is_late_at(order_.raised)) return std::nullopt;
    if (order_.level_delay + order_.agent_delay > Duration{0}) return std::nullopt;
    const Instant start = mutant::active("TN3")   ? origin()
                          : mutant::active("TN4") ? *race_.turn
                                                  : std::min(origin(), *race_.turn);
    const Window window{Rule::turn, std::max(ready, *race_.turn), start + window_length(race_)};
    return window.earliest <= *window.latest ? std::optional{window} : std::nullopt;
  }
  [[nodiscard]] bool needs_turn() const {
    return race_.has_promised && race_.favoured == true && exist() && !mutant::active("TN5");
  }
  [[nodiscard]] int own() const {
    if (race_.favoured && !needs_turn()) return *race_.favoured ? 0 : 1;
    return race_.has_lower_id ? 2 : 3;
  }
  /// A node that has not finished its first join has no claim to go first.
  [[nodiscard]] bool was_favoured() const { return race_.favoured.value_or(race_.peer_was_favoured == false); }
  [[nodiscard]] bool counts_from_loss() const { return race_.contest == Contest::loss && race_.loss && exist(); }
  [[nodiscard]] Instant origin() const {
    return counts_from_loss() && !mutant::active("PM11") ? race_.loss->reported : order_.raised;
  }
  [[nodiscard]] Instant start_of(int slot) const { return origin() + slot * slot_length(race_); }
  /// The first slot of a late node. It follows every first slot that the peer can have.
  [[nodiscard]] Instant late() const { return start_of(race_.has_lower_id ? 4 : 3); }
  [[nodiscard]] Instant next(Instant start, Instant earliest) const {
    return start >= earliest ? start : start + ((earliest - start) / round() + 1) * round();
  }
  [[nodiscard]] Duration default_slot() const { return limits::fence_delay_default + race_.devices.first; }
  /// The first slot of the default length, from `earliest` on, that belongs to this node whichever delay the peer uses:
  /// it is one of this node's, and lies within one of this node's longer slots. If the devices' own delays leave none
  /// for too long, the longer slots count, because a takeover is waiting.
  [[nodiscard]] Instant in_both_grids(Instant earliest) const {
    if (!has_two_grids(race_)) return earliest;
    const auto is_own = [this](std::int64_t slot) {
      return slot == own() || (slot >= 2 && (slot % 2 == 0) == race_.has_lower_id);
    };
    const Duration length = default_slot();
    const auto first = (std::max(earliest, origin()) - origin() + length - Duration{1}) / length;
    const Instant limit = earliest + common_slot_within;
    for (Instant start = origin() + first * length; start < limit; start = start + length) {
      const auto outer = (start - origin()) / slot_length(race_);
      const bool fits = start + length <= origin() + (outer + 1) * slot_length(race_);
      if (fits && is_own(outer) && is_own((start - origin()) / length)) return start;
    }
    return next(late(), limit);
  }
  [[nodiscard]] bool is_late_at(Instant at) const { return counts_from_loss() && at > race_.loss->in_time_until; }

  /// A node that waits needs time to ask for the power state, so only slot 0 can be entered after its start.
  [[nodiscard]] bool has_missed_own_slot() const {
    if (!counts_from_loss() || mutant::active("PM11")) return false;
    if (own() == 0) return is_late_at(order_.raised) || order_.raised > origin() + window_length(race_);
    return is_late_at(origin()) || order_.raised > start_of(own());
  }
  /// After a pause of this node, the preferred survivor's held order is due just when a late node's would be.
  [[nodiscard]] bool goes_last() const {
    const bool peer_may_be_held = race_.was_paused && !was_favoured() && is_late_at(origin());
    return counts_from_loss() &&
           ((race_.leaves && !mutant::active("PM32")) || (race_.yields && !mutant::active("PM26")) ||
            (peer_may_be_held && !mutant::active("HM20")));
  }
  [[nodiscard]] Window first_from(Rule rule, Instant start) const {
    const Instant now = order_.raised;
    if (race_.delay == Duration{0}) return {rule, now + order_.level_delay};
    start = in_both_grids(start);
    const Instant latest = start + window_length(race_);
    const Instant earliest = std::min(latest, now + std::chrono::ceil<Tenths>(std::max(start, now) - now));
    return {rule, earliest + order_.level_delay, latest + order_.level_delay};
  }
  [[nodiscard]] bool host_decides() const {
    if (order_.proof == RaceProof::none || race_.contest != Contest::loss || race_.delay_is_configured) return false;
    return own() > 0 && !is_late_at(order_.raised) &&
           (!race_.loss || race_.loss->after_timeout || mutant::active("PM25"));
  }
  /// Behind a host that arbitrates, the slots are only a preference: 0.8 to 1 s.
  [[nodiscard]] Window behind_one_host() const {
    const Duration wait = favoured_head_start + (own() - 1) * 100ms + own() * race_.devices.first;
    return {Rule::one_host, order_.raised + order_.level_delay + (order_.proof == RaceProof::cut_off ? 0s : wait)};
  }

  const FenceRace& race_;
  const PowerOff& order_;
};

/// If the first level fails on both nodes, as fence_kdump usually does, the delays of the later levels must not change
/// which node goes first.
Duration stagger(const FenceRace& race, Instant raised) {
  const Duration slot = slot_length(race);
  if (slot == Duration{0}) return slot;
  const Duration waited = power_off_window(race, {.raised = raised}).earliest - raised;
  return ((waited + slot - Duration{1}) / slot) * race.devices.later;
}

/// With the wait for a slot, the attempts stay within the longest back-off of each other (L5).
Duration back_off(const Slots& slots, std::uint32_t failures) {
  if (mutant::active("M21")) return Duration{0};
  if (mutant::active("M22") && failures >= 5) return 24h;
  const Duration doubled = limits::fence_backoff_first * (1 << (std::clamp(failures, 1U, 16U) - 1));
  const Duration for_slot = slots.exist() && !mutant::active("TM3") ? slots.round() : Duration{0};
  // A round of long slots leaves nothing of that, and an attempt at a silent device fails without a wait for a slot.
  return std::min(doubled, std::max(limits::fence_backoff_max - for_slot, 4 * limits::fence_backoff_first));
}

}  // namespace

Duration pause_before(const FenceRace& race, const PowerOff& order) {
  switch (order.after) {
    case PowerOff::After::failed_level:
      if (order.attempts != 1 || order.urgent) break;
      return order.level_delay + (order.level == 1 ? stagger(race, order.raised) : Duration{0});
    case PowerOff::After::failed_attempt:
      return back_off({race, order}, order.attempts);
    case PowerOff::After::silence:
      // If a fence device answers again, a network outage may have ended, so the peer gets time to rejoin.
      if (mutant::active("TM13")) return race.delay + Slots{race, order}.round();
      return Slots{race, order}.exist() && !mutant::active("TM11") ? race.delay : Duration{0};
    case PowerOff::After::pause:
    case PowerOff::After::resume:
      return hold_asked_again;
    case PowerOff::After::cause:
    case PowerOff::After::wait:
      break;
  }
  return Duration{0};
}

Window power_off_window(const FenceRace& race, const PowerOff& order) {
  using After = PowerOff::After;
  const Slots slots{race, order};
  const Instant ready = order.since + pause_before(race, order);
  if (order.proof == RaceProof::off) return {Window::Rule::target_off, ready};
  if (order.after == After::cause) return slots.first();
  if (!slots.exist()) return {Window::Rule::uncontested, ready};
  if (order.after == After::resume && !mutant::active("HM15")) return slots.after_resume();
  if (order.after == After::resume || order.after == After::pause) return slots.while_held(ready);
  if (order.proof != RaceProof::none || mutant::active(order.level == 0 ? "TM1" : "TM2")) {
    return {Window::Rule::one_host, ready};
  }
  return slots.at_or_after(ready);
}

Window window_from_loss(const FenceRace& race, Instant now) {
  if (race.delay == Duration{0}) return {Window::Rule::uncontested, now};
  const Instant start = race.loss ? race.loss->reported : now;
  return {Window::Rule::favoured, start, start + window_length(race)};
}

std::optional<OrderDeadline> order_deadline(const FenceRace& race, const Window& window, Duration agent_delay,
                                            Instant now) {
  if (!window.latest || mutant::active("TM10")) return std::nullopt;
  // A level's further supplies follow the first at once, and share its half of the delay. A level that has used that
  // up is too slow for the slots, which doctor reports; its next supply gets the time of a new window.
  const Duration for_device = std::max(usable_delay(race) / 2, shortest_order);
  const Instant latest = now < *window.latest + for_device ? *window.latest : now + window_length(race);
  const Instant usual = std::max(latest + usable_delay(race) / 10, std::max(latest, now) + shortest_order);
  return OrderDeadline{std::min(usual, latest + for_device) + agent_delay, latest + for_device + agent_delay};
}

bool lets_peer_go_first(const FenceRace& race, Instant now) {
  const Window::Rule rule = power_off_window(race, {.raised = now}).rule;
  return rule != Window::Rule::uncontested && rule != Window::Rule::favoured && rule != Window::Rule::turn;
}

bool may_take_peers_turn(const FenceRace& race, Instant now) {
  if (race.contest != Contest::loss || !race.loss || !race.loss->after_timeout || obstacle_to_turns(race)) return false;
  // A peer with another reason than the loss gives its order at any time, and without a turn.
  if ((race.was_targeted || race.was_paused) && !mutant::active("TN6")) return false;
  return now <= race.loss->reported + window_length(race) &&
         power_off_window(race, {.raised = now}).rule == Window::Rule::not_favoured;
}

std::optional<TurnState> obstacle_to_turns(const FenceRace& race) {
  if (race.delay_is_configured) return TurnState::delay_is_set;
  if (race.devices.first + race.devices.later + race.devices.common > Duration{0})
    return TurnState::devices_have_delays;
  return race.delay_is_unsure ? std::optional{TurnState::delay_is_changing} : std::nullopt;
}

Duration longest_slot_wait(const FenceRace& race) {
  return race.devices.common + (race.has_lower_id ? 2 : 3) * slot_length(race);
}

const char* wait_reason(const FenceRace& race, Window::Rule rule) {
  if (rule == Window::Rule::late) return "this node missed its fencing slot, so the other node goes first";
  if (rule == Window::Rule::last) {
    if (race.leaves) return "this node is shutting down, so the other node goes first";
    return race.yields ? "the ring stalled while the preferred survivor was running"
                       : "this node was paused, so the preferred survivor goes first";
  }
  if (rule == Window::Rule::no_turn) return "this node has no turn from its host, so the other node goes first";
  if (rule == Window::Rule::both_failed) return "the other node may be fencing this one";
  return race.favoured ? "the other node is the preferred survivor" : "the other node may be the preferred survivor";
}

}  // namespace duet

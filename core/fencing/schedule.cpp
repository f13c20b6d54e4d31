// SPDX-License-Identifier: Apache-2.0
// See schedule.hpp.
#include "core/fencing/schedule.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet {

namespace {

/// More than the nodes' corosyncs can differ in noticing a loss: an idle one holds a token of 3 s for 0.56 s.
constexpr Duration head_start = 800ms;
/// The longest that duet-virtd holds a request after a pause.
constexpr Duration rejoin_hold = 10s;
constexpr Duration hold_asked_again = 1s;

/// Waits are shown to people.
using Tenths = std::chrono::duration<std::int64_t, std::deci>;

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
    if (race_.contest == Contest::both_failed) {
      return from(Rule::both_failed, now + (race_.is_coordinator ? 1 : 3) * slot_length(race_));
    }
    const Rule role = !race_.favoured ? Rule::unsure : *race_.favoured ? Rule::favoured : Rule::not_favoured;
    const Duration wait = own() * slot_length(race_);
    if (race_.contest == Contest::silence) return from(role, now + wait);
    const auto rounded = [now](Instant due) { return now + std::chrono::ceil<Tenths>(std::max(due, now) - now); };
    const bool last = (race_.leaves && !mutant::active("PM32")) || (race_.yields && !mutant::active("PM26"));
    if (race_.loss && last && exist()) return from(Rule::last, rounded(next(late() + round(), now + race_.delay)));
    if (!race_.loss || now <= race_.loss->in_time_until || mutant::active("PM11")) {
      return host_decides() ? behind_one_host() : from(role, now + wait);
    }
    if (origin() <= race_.loss->in_time_until && origin() + wait >= now) return from(role, rounded(origin() + wait));
    return from(Rule::late, rounded(next(late(), now + race_.delay)));
  }

  /// The rest of the first slot, or the next slot of this node's id.
  [[nodiscard]] Window at_or_after(Instant ready) const {
    const Instant open = ready + order_.agent_delay - open_for();
    Instant start = origin() + race_.devices.common + own() * slot_length(race_);
    if (start < open) start = next(origin() + longest_slot_wait(race_), open);
    start = start - order_.agent_delay;
    return {Rule::own_slot, std::max(ready, start), start + open_for()};
  }

  /// If both nodes are held, the favoured one still goes first: its slot comes within one round, and it may have learnt
  /// of the hold later than the other.
  [[nodiscard]] Window after_resume() const {
    const int rounds = own() == 0 || mutant::active("HM16") ? 0 : 2;
    return from(Rule::resumed, next(late(), order_.since + rejoin_hold + rounds * round()));
  }

 private:
  [[nodiscard]] int own() const {
    if (race_.favoured) return *race_.favoured ? 0 : 1;
    return race_.has_lower_id ? 2 : 3;
  }
  [[nodiscard]] Instant origin() const {
    return race_.contest == Contest::loss && race_.loss ? race_.loss->reported : order_.raised;
  }
  [[nodiscard]] Instant late() const { return origin() + (race_.has_lower_id ? 4 : 3) * slot_length(race_); }
  /// The device has half of the delay, and the nodes' slots may differ by a tenth.
  [[nodiscard]] Duration open_for() const { return race_.delay * 2 / 5; }
  [[nodiscard]] Instant next(Instant start, Instant earliest) const {
    if (start >= earliest || round() == Duration{0}) return start;
    return start + ((earliest - start) / round() + 1) * round();
  }
  [[nodiscard]] Window from(Rule rule, Instant start) const {
    return {rule, start + order_.level_delay, start + order_.level_delay + open_for()};
  }
  [[nodiscard]] bool host_decides() const {
    return order_.proof != RaceProof::none && own() > 0 && !race_.delay_is_configured &&
           (!race_.loss || race_.loss->after_timeout || mutant::active("PM25"));
  }
  /// Behind a host that arbitrates, the slots are only a preference: 0.8 to 1 s.
  [[nodiscard]] Window behind_one_host() const {
    const Duration wait = head_start + (own() - 1) * 100ms + own() * race_.devices.first;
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
  return std::clamp(limits::fence_backoff_max - for_slot, limits::fence_backoff_first, doubled);
}

}  // namespace

Duration pause_before(const FenceRace& race, const PowerOff& order) {
  switch (order.after) {
    case PowerOff::After::failed_level:
      if (order.attempts != 1 || order.urgent) break;
      return order.level_delay + (order.level == 1 ? stagger(race, order.raised) : Duration{0});
    case PowerOff::After::failed_attempt:
      return back_off({race, order}, order.attempts);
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
  if (order.after == After::resume || order.after == After::pause) return {Window::Rule::held, ready};
  if (order.proof != RaceProof::none || mutant::active(order.level == 0 ? "TM1" : "TM2")) {
    return {Window::Rule::one_host, ready};
  }
  return slots.at_or_after(ready);
}

bool lets_peer_go_first(const FenceRace& race, Instant now) {
  const Window::Rule rule = power_off_window(race, {.raised = now}).rule;
  return rule != Window::Rule::uncontested && rule != Window::Rule::favoured;
}

Duration longest_slot_wait(const FenceRace& race) {
  return race.devices.common + (race.has_lower_id ? 2 : 3) * slot_length(race);
}

const char* wait_reason(const FenceRace& race, Window::Rule rule) {
  if (rule == Window::Rule::late) return "this node missed its fencing slot, so the other node goes first";
  if (rule == Window::Rule::last) {
    return race.leaves ? "this node is shutting down, so the other node goes first"
                       : "the ring stalled while the preferred survivor was running";
  }
  const bool sure = race.favoured || rule == Window::Rule::both_failed;
  return sure ? "the other node is the preferred survivor" : "the other node may be the preferred survivor";
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// S5 for the schedule alone: whatever the two nodes know, their windows are disjoint.
#include <algorithm>
#include <array>
#include <set>
#include <tuple>

#include "core/fencing/schedule.hpp"
#include "tests/catch.hpp"

namespace duet::pairs {

using After = PowerOff::After;
using Favoured = std::optional<bool>;
/// The intervals in which a power-off can reach its device, each with the rule that allows it.
using Spans = std::set<std::tuple<Instant, Instant, Window::Rule>>;

constexpr Instant lost{1000s};
/// FenceRace::favoured on the nodes with the lower and the higher id. If both are set, they name the same survivor.
constexpr std::array<std::pair<Favoured, Favoured>, 7> roles{
    {{true, false}, {false, true}, {true, {}}, {{}, true}, {false, {}}, {{}, false}, {{}, {}}}};

namespace {

FenceRace race_of(bool lower_id, Favoured favoured, Duration delay = 5s, DelaySpread devices = {}) {
  return {.has_lower_id = lower_id,
          .favoured = favoured,
          .loss = PeerLoss{lost, lost + 3s},
          .delay = delay,
          .devices = devices,
          .peer_was_favoured = favoured ? Favoured{!*favoured} : std::nullopt,
          .contest = Contest::loss};
}

/// A window without an end would overlap every later one.
void add(Spans& spans, const FenceRace& race, const PowerOff& order) {
  const Window window = power_off_window(race, order);
  spans.emplace(window.earliest + order.agent_delay, window.latest.value_or(lost + 24h) + order.agent_delay,
                window.rule);
}

void add_every_order(Spans& spans, const FenceRace& race, Instant at) {
  // The first level's delay is between the two bounds, and either Duet or the agent waits for it.
  for (const Duration delay : {race.devices.common, race.devices.common + race.devices.first}) {
    for (const Duration by_agent : {Duration{0}, delay}) {
      for (const After after :
           {After::cause, After::failed_level, After::failed_attempt, After::silence, After::resume, After::wait}) {
        for (const std::uint32_t attempts : {1U, 3U}) {
          add(spans, race,
              {.after = after,
               .raised = after == After::cause ? at : lost,
               .since = at,
               .attempts = attempts,
               .level = after == After::failed_level ? 1U : 0U,
               .level_delay = delay - by_agent,
               .agent_delay = by_agent});
        }
      }
    }
  }
}

Spans every_window(const FenceRace& known) {
  Spans spans;
  for (const unsigned flags : {0U, 1U, 2U, 3U, 4U, 5U, 8U, 9U, 15U}) {
    FenceRace race = known;
    if ((flags & 1U) != 0) race.loss->in_time_until = {};
    race.leaves = (flags & 2U) != 0;
    race.yields = (flags & 4U) != 0;
    race.was_paused = (flags & 8U) != 0;
    for (int tenth = 0; tenth < 60; ++tenth) add_every_order(spans, race, lost + tenth * slot_length(race) / 10);
  }
  return spans;
}

/// Negative if two spans overlap.
Duration closest(const Spans& ours, const Spans& theirs) {
  Duration gap = 1h;
  for (const auto& [from, until, rule] : ours) {
    for (const auto& [their_from, their_until, their_rule] : theirs) {
      gap = std::min(gap, std::max(from - their_until, their_from - until));
    }
  }
  return gap;
}

Spans only(const FenceRace& race, const PowerOff& order) {
  Spans spans;
  add(spans, race, order);
  return spans;
}

/// The windows of a node to which corosync reports the loss later than to its peer; `by` is the lag.
Spans told_late(FenceRace race, Duration by) {
  race.loss->reported = lost + by;
  return only(race, {.raised = lost + by});
}

}  // namespace

TEST_CASE("schedule pairs: all windows after one loss are apart", "[fencing][S5]") {
  const auto [delay, devices] = GENERATE(values<std::pair<Duration, DelaySpread>>(
      {{5s, {}}, {1s, {}}, {30s, {}}, {5s, {2s, 3s, 0s}}, {5s, {11s, 0s, 7s}}}));
  std::set<Window::Rule> met;
  for (const auto& [lower, higher] : roles) {
    const Spans ours = every_window(race_of(true, lower, delay, devices));
    // The device has half of the delay, and the two reports of the loss may differ by a tenth.
    CHECK(closest(ours, every_window(race_of(false, higher, delay, devices))) >= delay * 3 / 5);
    CHECK(std::ranges::all_of(ours, [](const auto& span) { return std::get<0>(span) <= std::get<1>(span); }));
    for (const auto& span : ours) met.insert(std::get<2>(span));
  }
  using Rule = Window::Rule;
  CHECK(met == std::set{Rule::favoured, Rule::not_favoured, Rule::unsure, Rule::late, Rule::last, Rule::own_slot,
                        Rule::resumed});
}

TEST_CASE("schedule pairs: a node that is unsure of a learnt delay avoids both kinds of slot", "[fencing][S5][LD2]") {
  const Duration learnt = GENERATE(as<Duration>{}, 6s, 7s, 16s, 29s, 30s);
  for (const auto& [own, other] : roles) {
    for (const bool lower_id : {true, false}) {
      FenceRace unsure = race_of(lower_id, own, learnt);
      unsure.delay_is_unsure = true;
      Spans ours;
      for (Duration at{0}; at < 120s; at += 2500ms) add_every_order(ours, unsure, lost + at);
      for (const Duration delay : {Duration{5s}, learnt}) {
        Spans theirs;
        for (Duration at{0}; at < 400s; at += delay)
          add_every_order(theirs, race_of(!lower_id, other, delay), lost + at);
        CHECK(closest(ours, theirs) >= 3s);
      }
    }
  }
}

TEST_CASE("schedule pairs: the devices' own delays cost an unsure node no more than minutes", "[fencing][L9]") {
  FenceRace unsure = race_of(true, false, 6s, {30s, 0s, 0s});
  unsure.delay_is_unsure = true;
  CHECK(power_off_window(unsure, {.raised = lost}).earliest == lost + 4 * slot_length(unsure));
}

TEST_CASE("schedule pairs: a node that is told late comes after the first window of its peer", "[fencing][S5]") {
  Duration gap = 1h;
  for (const auto& [own, other] : roles) {
    for (const bool lower_id : {true, false}) {
      const Spans first = only(race_of(!lower_id, other), {.raised = lost});
      for (Duration by = 3100ms; by < 60s; by += 100ms)
        gap = std::min(gap, closest(first, told_late(race_of(lower_id, own), by)));
    }
  }
  CHECK(gap >= 3s);
}

TEST_CASE("schedule pairs: a node that was paused through the loss avoids the held order", "[fencing][S5][HM20]") {
  const bool lower_id = GENERATE(true, false);
  const auto [own, other] = GENERATE(from_range(roles));
  FenceRace paused = race_of(lower_id, own);
  paused.was_paused = true;
  Duration gap = 1h;
  for (Duration resumed = 4s; resumed < 30s; resumed += 100ms) {
    // The peer learns of the resume with its next power-off request, and corosync needs up to its detection time.
    const Window held = power_off_window(race_of(!lower_id, other),
                                         {.after = After::resume, .raised = lost, .since = lost + resumed + 1s});
    for (const Duration detection : {0s, 2s, 5s}) {
      gap = std::min(gap, closest({{held.earliest, held.earliest, held.rule}}, told_late(paused, resumed + detection)));
    }
  }
  CHECK(gap >= 3s);
}

TEST_CASE("schedule pairs: two failed operations are apart, even if the causes differ by a delay", "[fencing][S5]") {
  FenceRace race{.delay = 5s, .contest = Contest::both_failed};
  const Spans other = only(race, {.raised = lost});
  race.is_coordinator = true;
  CHECK(closest(other, only(race, {.raised = lost + 5s})) >= 3s);
}

TEST_CASE("schedule pairs: the order for a second supply ends before the peer's window", "[fencing][S5]") {
  const Duration delay = GENERATE(as<Duration>{}, 1s, 5s, 30s);
  const FenceRace race = race_of(true, true, delay);
  const Window own = power_off_window(race, {.raised = lost});
  const Window of_peer = power_off_window(race_of(false, false, delay), {.raised = lost});
  for (Instant now = own.earliest; now < *own.latest + delay / 2; now = now + delay / 50) {
    const OrderDeadline deadline = order_deadline(race, own, 0s, now).value();
    CHECK(now < deadline.usual);
    CHECK(deadline.usual <= deadline.if_slow);
    CHECK(deadline.if_slow <= of_peer.earliest - delay / 10);
  }
}

TEST_CASE("schedule pairs: turns that a host keeps a delay apart give windows that are apart",
          "[fencing][S5][TN3][TN4]") {
  const bool lower_id = GENERATE(true, false);
  const auto windows = [](FenceRace race, std::optional<Instant> turn) {
    race.turn = turn;
    Spans spans;
    for (Duration at{0}; at < 12s; at += 250ms) add_every_order(spans, race, lost + at);
    return spans;
  };
  FenceRace favoured = race_of(lower_id, true);
  favoured.has_promised = true;
  const FenceRace other = race_of(!lower_id, false);
  CHECK(power_off_window(favoured, {.raised = lost}).rule == Window::Rule::no_turn);
  for (Instant turn = lost - 5s; turn < lost + 6s; turn = turn + 500ms) {
    CHECK(closest(windows(favoured, turn), windows(other, turn + 5s)) >= 3s);
    if (turn >= lost) CHECK(closest(windows(favoured, {}), windows(other, turn)) >= 3s);
  }
}

TEST_CASE("schedule pairs: a node that may be a target for another reason asks for no turn", "[fencing][S5][TN6]") {
  const FenceRace plain = race_of(true, false);
  CHECK(may_take_peers_turn(plain, lost));
  CHECK_FALSE(may_take_peers_turn(plain, lost + 2001ms));
  for (bool FenceRace::*flag : {&FenceRace::was_targeted, &FenceRace::was_paused, &FenceRace::leaves,
                                &FenceRace::yields, &FenceRace::delay_is_configured, &FenceRace::delay_is_unsure}) {
    FenceRace race = plain;
    race.*flag = true;
    CHECK_FALSE(may_take_peers_turn(race, lost));
  }
  CHECK_FALSE(may_take_peers_turn(race_of(true, {}), lost));
  CHECK_FALSE(may_take_peers_turn(race_of(true, false, 5s, {1s, 0s, 0s}), lost));
}

// That is why a turn binds the preferred survivor itself, whichever device it uses (ADR 0060).
TEST_CASE("schedule pairs: an early window overlaps orders that do not pass the arbiter", "[fencing][S5]") {
  const Window granted = power_off_window(race_of(true, false), {.raised = lost, .proof = RaceProof::one_host});
  const Spans early{{granted.earliest, granted.earliest, granted.rule}};
  const Spans slot = only(race_of(true, false), {.raised = lost});
  // The first power-off bypasses the grant after a migration or a host daemon restart; a second level always does.
  const PowerOff around = GENERATE(values<PowerOff>(
      {{.raised = lost},
       {.after = After::failed_level, .raised = lost, .since = lost + 100ms, .attempts = 1, .level = 1}}));
  const Spans of_peer = only(race_of(false, true), around);
  CHECK(closest(early, of_peer) < 0s);
  CHECK(closest(slot, of_peer) >= 3s);
}

}  // namespace duet::pairs

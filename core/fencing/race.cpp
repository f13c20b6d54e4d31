// SPDX-License-Identifier: Apache-2.0
// See race.hpp.
#include "core/fencing/race.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"

namespace duet {

namespace {

/// More than the nodes' corosyncs can differ in noticing a loss: an idle one holds a token of 3 s for 0.56 s.
constexpr Duration head_start = 800ms;

/// Waits are shown to people.
using Tenths = std::chrono::duration<std::int64_t, std::deci>;

int own_slot(const FenceRace& race) {
  if (race.favoured) return *race.favoured ? 0 : 1;
  return race.has_lower_id ? 2 : 3;
}

/// Behind a host that arbitrates, the slots are only a preference: 0.8 to 1 s. A configured delay is always kept.
std::optional<Duration> arbitrated_wait(const FenceRace& race) {
  const int slot = own_slot(race);
  if (slot == 0 || race.delay_is_configured) return std::nullopt;
  if (race.loss && !race.loss->after_timeout && !mutant::active("PM25")) return std::nullopt;
  return head_start + (slot - 1) * 100ms + slot * race.devices.first;
}

LateSlots late_slots(const FenceRace& race) {
  return {.first = (race.has_lower_id ? 4 : 3) * slot_length(race),
          .round = 2 * slot_length(race),
          .favoured = own_slot(race) == 0,
          .own = race.devices.common + own_slot(race) * slot_length(race),
          .retry = race.devices.common + (race.has_lower_id ? 2 : 3) * slot_length(race),
          // The device has half of the delay, and the nodes' slots may differ by a tenth.
          .open_for = race.delay * 2 / 5};
}

/// The first of this node's later slots that leaves the peer a whole delay to show that it is back.
Instant next_own_slot(const FenceRace& race, Instant lost, Instant now) {
  return next_slot(late_slots(race), lost, now + race.delay);
}

}  // namespace

Instant next_slot(const LateSlots& slots, Instant origin, Instant earliest) {
  const Instant first = origin + slots.first;
  if (first >= earliest || slots.round == Duration{0}) return first;
  return first + ((earliest - first) / slots.round + 1) * slots.round;
}

Instant next_turn(const LateSlots& slots, Instant origin, Instant earliest) {
  const Instant not_closed = earliest - slots.open_for;
  if (origin + slots.own >= not_closed) return std::max(earliest, origin + slots.own);
  return std::max(earliest, next_slot({.first = slots.retry, .round = slots.round}, origin, not_closed));
}

Duration fence_delay(const ClusterOptions& options) {
  return options.priority_fencing_delay.value_or(limits::fence_delay_default);
}

Duration slot_length(const FenceRace& race) {
  return race.delay == Duration{0} ? Duration{0} : race.delay + race.devices.first;
}

void wait_for_slot(const FenceRace& race, FenceRequest& request) {
  request.delayed = own_slot(race) > 0;
  request.wait = own_slot(race) * slot_length(race);
  request.late_slots = late_slots(race);
  if (!race.favoured) request.wait_why = "the other node may be the preferred survivor";
}

void wait_after_loss(const FenceRace& race, Instant now, FenceRequest& request) {
  wait_for_slot(race, request);
  if (race.loss) request.late_slots.origin = race.loss->reported;
  const bool leaves = race.leaves && !mutant::active("PM32");
  if (race.loss && (leaves || (race.yields && !mutant::active("PM26"))) && race.delay > Duration{0}) {
    // One round after the slots of a node that is late.
    const Instant last = next_own_slot(race, race.loss->reported + 2 * slot_length(race), now);
    request.delayed = true;
    request.wait = std::chrono::ceil<Tenths>(last - now);
    request.wait_why = leaves ? "this node is shutting down, so the other node goes first"
                              : "the ring stalled while the preferred survivor was running";
    return;
  }
  if (!race.loss || now <= race.loss->in_time_until || mutant::active("PM11")) {
    request.arbitrated_wait = arbitrated_wait(race);
    return;
  }
  // A full wait that begins late, or anew after a pause, would end in the peer's slot.
  Instant due = race.loss->reported + request.wait;
  if (race.loss->reported > race.loss->in_time_until || due < now) {
    due = next_own_slot(race, race.loss->reported, now);
    request.delayed = true;
    request.wait_why = "this node missed its fencing slot, so the other node goes first";
  }
  request.wait = std::chrono::ceil<Tenths>(std::max(due - now, Duration{0}));
}

Duration fallback_wait(const FenceRace& race, const FenceRequest& request) {
  if (!request.delayed || race.delay == Duration{0}) return Duration{0};
  const Duration slot = slot_length(race);
  return ((request.wait + slot - Duration{1}) / slot) * race.devices.later;
}

}  // namespace duet

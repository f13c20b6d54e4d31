// SPDX-License-Identifier: Apache-2.0
// After a failure, the next level and the next attempt begin only in a slot of this node, as the first attempt did.
// Otherwise they could overlap with the other node's power-off (S5).
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/fencer.hpp"
#include "core/fencing/race.hpp"

namespace duet {

bool Fencer::races() const {
  return request_->late_slots.round > Duration{0} && !request_->is_urgent();
}

/// With the wait for a slot, the attempts stay within the longest back-off of each other (L5).
Duration Fencer::backoff() const {
  if (!races() || mutant::active("TM3")) return backoff_;
  return std::clamp(limits::fence_backoff_max - request_->late_slots.round, limits::fence_backoff_first, backoff_);
}

/// Decided at the dispatch, not when the wait was planned, because the executor may have been away in between.
void Fencer::keep_to_slot(Instant now) {
  if (turn_ == Turn::free || !races() || mutant::active(level_ == 0 ? "TM1" : "TM2")) return;
  const DeviceStep& next = *step();
  const Instant strikes = now + next.agent_delay;
  const LateSlots& slots = request_->late_slots;
  const Duration wait = next_turn(slots, slots.origin.value_or(raised_), strikes) - strikes;
  if (wait == Duration{0}) return;
  turn_ = Turn::awaited;
  phase_ = Phase::waiting;
  due_ = now + wait;
  // A machine that is off cannot strike back, so a trusted "off" ends this wait as it ends the first.
  state_known_ = true;
  ask_again_.reset();
  if (offers(next.agent, "status") && !next.resets && trusts_off(next, true) && may_ask(now)) {
    phase_ = Phase::asking_state;
  }
  note(FencerNote::Kind::delay, "", slot_wait_text, true);
  notes_.back().slot_wait = wait;
}

}  // namespace duet

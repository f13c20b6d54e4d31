// SPDX-License-Identifier: Apache-2.0
// A host that has paused a node for a job holds the power-off, and says so at once. That is neither a success nor a
// failure: the fencer asks the same device again, so that no timeout runs, no later level strikes and no back-off
// grows.
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/fencer.hpp"
#include "core/fencing/race.hpp"

namespace duet {

namespace {

constexpr const char* hold_parameter = "report_hold";
constexpr std::int32_t exit_held = 4;       ///< only of an agent that declares that parameter
constexpr std::int32_t exit_rejoining = 5;  ///< the same, but the pause is over
/// The longest that duet-virtd holds a request after a pause.
constexpr Duration rejoin_hold = 10s;
constexpr Duration hold_asked_again = 1s;
/// So long after the host's last word, a failure says nothing about the hold: the agent was killed, or only the host of
/// the other node has answered, which does not know the machine.
constexpr Duration hold_outlasts = 5s;
/// Longer than any hold that duet-virtd can be configured for.
constexpr Duration hold_believed = 11min;
constexpr const char* hold_text = "the host holds the power-off because of a snapshot, backup or migration";

bool reports_holds(const FenceAgent* agent) {
  return agent != nullptr && agent->declares(hold_parameter);
}

/// If both nodes are held, the favoured one still goes first: its slot comes within one round, and it may have learnt
/// of the hold later than the other.
Instant slot_after_hold(const LateSlots& slots, Instant raised, Instant now) {
  const int rounds = slots.favoured || mutant::active("HM16") ? 0 : 2;
  return next_slot(slots, slots.origin.value_or(raised), now + rejoin_hold + rounds * slots.round);
}

}  // namespace

void Fencer::ask_to_report_hold(RunFenceAgent& call) const {
  if (reports_holds(find_agent(agents_, call.agent))) call.parameters[hold_parameter] = "1";
}

bool Fencer::stays_held(const OpOutcome& outcome, Instant now) {
  const bool rejoining = exited_with(outcome, exit_rejoining);
  const bool held = (rejoining || exited_with(outcome, exit_held)) && reports_holds(find_agent(agents_, step()->agent));
  if (held && !hold_) note(FencerNote::Kind::delay, "", hold_text, true);
  if (held && !hold_) hold_ = HostHold{now, now};
  if (held) hold_->last = now;
  if (!hold_) return false;
  const bool failed = mutant::active("TM8") ? outcome.status != OpStatus::done : !exited_with(outcome, 0);
  const bool unanswered = failed && now - hold_->last < hold_outlasts;
  if (!(held || unanswered) || now - hold_->first > hold_believed || mutant::active("HM10")) {
    hold_.reset();
    return false;
  }
  phase_ = Phase::held;
  due_ = now + hold_asked_again;
  // A paused node cannot strike, but one that has resumed can, and the hold may end in its slot (S5). Only once: by
  // then the peer has had its turn, and the host bounds a series of jobs only while the requests go on.
  const bool has_slots = request_->late_slots.round > Duration{0} && !mutant::active("HM15");
  if (rejoining && has_slots && !std::exchange(hold_->waited_for_slot, true)) {
    due_ = slot_after_hold(request_->late_slots, raised_, now) + levels_[level_].delay();
    note(FencerNote::Kind::delay, "", "the pause is over: waiting for the node to rejoin, or for a later fencing slot",
         true);
  }
  return true;
}

/// Without earlier errors: they would have the status suggest a confirmation, for a node that is about to resume.
FencingProgress Fencer::hold_progress() const {
  FencingProgress progress;
  progress.target = request_->target;
  progress.cause = request_->cause;
  progress.step = hold_text;
  return progress;
}

}  // namespace duet

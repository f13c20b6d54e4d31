// SPDX-License-Identifier: Apache-2.0
// See level_run.hpp.
#include "core/fencing/level_run.hpp"

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"

namespace duet {

RunFenceAgent LevelRun::order(const FenceRequest& request, std::uint64_t run) {
  if (supply_ == 0) heard_ = asks_again_ = unverified_ = reset_sent_ = false;
  next_ = Next::order;
  const DeviceStep& step = supply();
  // Redundant power supplies must all be off at the same time, which resets cannot guarantee.
  const bool resets =
      step.resets && step.on_wanted && request.action == FenceAction::reboot && level_.fencing_steps() == 1;
  if (!step.heuristic) reset_sent_ = resets;
  if (resets) return agent_call(step, request.target_name, "reboot", step.reboot_timeout, run);
  return agent_call(step, request.target_name, step.off_action, step.off_timeout, run);
}

void LevelRun::order_succeeded(FenceAction action) {
  if (reset_sent_ && action == FenceAction::off) {  // "off" was requested while the reset was under way
    supply_ = 0;
  } else {
    verify_supply();
  }
}

/// Without a status action, the agent's exit code is trusted. After a reset, the power state proves nothing.
void LevelRun::verify_supply() {
  const DeviceStep& step = supply();
  const bool can_tell = context_.offers(step.agent, "status") && !step.heuristic && !(reset_sent_ && step.resets);
  if (can_tell && !mutant::active("M02")) {
    next_ = Next::verify;
  } else {
    unverified_ = unverified_ || !step.heuristic;
    supply_is_off();
  }
}

/// On the second query, only "on" overrides a supply's earlier "off", because a management controller loses power with
/// its machine. An explicit "off" is required if the agent never ran, or if an earlier `on` may still be carried out.
bool LevelRun::confirms(const OpOutcome& outcome, bool may_be_powered_on) {
  const bool asked = outcome.status == OpStatus::done || outcome.status == OpStatus::timed_out;
  const bool stays_off = asks_again_ && asked && !may_be_powered_on && !exited_with(outcome, status_on);
  if (!stays_off && !exited_with(outcome, status_off)) return false;
  supply_is_off();
  return true;
}

void LevelRun::supply_is_off() {
  const std::size_t others = level_.steps.size() - 1;
  if (supply_ + (asks_again_ ? 1 : 0) < others) {  // the last supply is not asked twice
    ++supply_;
    if (asks_again_) return verify_supply();
    next_ = Next::order;
  } else if (heard_) {
    // E3 (1): a boot that sent a message after the dispatch may not be the one that was powered off. Repeating the
    // power-off takes milliseconds for a node that is off.
    supply_ = 0;
    next_ = Next::repeat;
  } else if (others > 0 && !asks_again_) {
    // A device may carry out the `on` of a killed agent late. A supply that came on while the next one went off has
    // kept the machine running.
    asks_again_ = true;
    supply_ = 0;
    verify_supply();
  } else {
    next_ = Next::off;
  }
}

std::string LevelRun::success_text() const {
  const bool fabric = level_.steps.back().fabric;
  if (!unverified_) return fabric ? "verified off at the fabric; the machine may still run" : "verified off";
  return reset_sent_ ? "reset according to the agent, which cannot be confirmed"
                     : "off according to the agent, which has no status action";
}

void LevelRun::check() const {
  DUET_INVARIANT(supply_ < level_.steps.size());
  DUET_INVARIANT(!asks_again_ || (level_.steps.size() > 1 && next_ != Next::order));
  DUET_INVARIANT(next_ != Next::repeat || (heard_ && supply_ == 0));
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// The machine that powers a target off. See the picture in the header.
#include "core/fencing/fencer.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>

#include "core/base/duration_text.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/off_time.hpp"

namespace duet {

namespace {

Duration duration_of(const OpOutcome& outcome) {
  return std::chrono::milliseconds{outcome.took_ms};
}

}  // namespace

void Fencer::know_agent(const std::string& agent, FenceAgent metadata) {
  agents_[agent] = std::move(metadata);
}

bool Fencer::offers(const std::string& agent, const std::string& action) const {
  const auto known = agents_.find(agent);
  return known == agents_.end() || known->second.offers(action);
}

bool Fencer::trusts_off(const DeviceStep& step, bool from_duet_virtd) const {
  if (refuted_.contains(step.device) && !mutant::active("PM21")) return false;
  return step.off_trust == OffTrust::full || (step.off_trust == OffTrust::from_duet_virtd && from_duet_virtd);
}

const DeviceStep* Fencer::step() const {
  if (level_ >= levels_.size() || step_ >= levels_[level_].steps.size()) return nullptr;
  return &levels_[level_].steps[step_];
}

/// Several supplies must all be off at one moment, which resets cannot do.
bool Fencer::resets(const DeviceStep& step) const {
  return step.resets && step.on_wanted && request_->action == FenceAction::reboot &&
         levels_[level_].fencing_steps() == 1;
}

/// Whether `on` may follow `off`. Not for an agent without `reboot`, as in Pacemaker, nor for an unknown one: its `on`
/// might reconnect a machine that is still running.
bool Fencer::restores_power(const DeviceStep& step) const {
  const FenceAgent* agent = find_agent(agents_, step.agent);
  return agent != nullptr && agent->offers("on") && agent->offers("reboot") && !agent->unfences && !step.fabric &&
         !step.heuristic;
}

/// Of the first dispatch, after the cause.
Duration Fencer::delay() const {
  const Duration base = levels_.empty() ? Duration{0} : levels_[0].delay();
  if (request_->delayed) return request_->wait + base;
  return request_->is_urgent() ? Duration{0} : base;
}

void Fencer::note(FencerNote::Kind kind, const std::string& step_name, const std::string& text, bool ok,
                  Duration took) {
  const DeviceStep* now = step();
  const std::size_t asked = request_->delayed && !levels_.empty() ? levels_[0].steps.size() : 0;
  notes_.push_back({kind, *request_, fmt::format("F{}", serial_), now != nullptr ? now->device : "", step_name, text,
                    ok, attempts_, delay(), asked, took});
  notes_.back().trusts_off = asked > 0 && std::ranges::all_of(levels_[0].steps, [this](const DeviceStep& one) {
                               return trusts_off(one, true);
                             });
}

void Fencer::want(const std::optional<FenceRequest>& request, const Levels& levels, Instant now) {
  const bool same = request && request_ && request->target == request_->target && request->boot == request_->boot;
  if (request_ && !same && !(mutant::active("M06") && phase_ == Phase::waiting)) {
    cancel(request ? "the target has rebooted and must be fenced again" : "the cause is gone");
  }
  if (!request) return;
  // Who has asked for "off" is answered by this attempt, too.
  if (same && request->cause == CauseKind::administrator && request->action == FenceAction::off)
    request_->action = FenceAction::off;
  const bool idle_between_calls = phase_ == Phase::backing_off || phase_ == Phase::waiting || phase_ == Phase::idle;
  if (idle_between_calls) {
    levels_ = levels();  // a repaired device is used at the next try
    // A device that has called a running node off may "succeed" without a power-off, so its level is the last resort.
    const auto is_refuted = [this](const DeviceStep& one) {
      return refuted_.contains(one.device) && !mutant::active("PM28");
    };
    std::stable_partition(levels_.begin(), levels_.end(),
                          [&](const DeviceLevel& level) { return std::ranges::none_of(level.steps, is_refuted); });
  }
  if (!same) {
    start(*request, now);
  } else if ((request_->delayed && !request->delayed) || (request->is_urgent() && request_->cause != request->cause)) {
    request_ = *request;  // asked for, or known to be off, while it was waiting or had another cause, now gone
    if (phase_ == Phase::held && request->is_urgent()) due_ = now;
    if (phase_ != Phase::waiting && phase_ != Phase::asking_state) return;
    if (call_) to_cancel_.push_back(std::exchange(call_, std::nullopt)->run);  // its answer no longer matters (L9)
    step_ = 0;
    phase_ = Phase::ready;
  } else if (!request_->is_urgent()) {  // the attempt goes on, for what is true now
    if (request_->cause != request->cause || request->late_slots.origin) request_->late_slots = request->late_slots;
    request_->cause = request->cause;
    request_->why = request->why;
  }
}

void Fencer::start(const FenceRequest& request, Instant now) {
  request_ = request;
  ++serial_;
  attempts_ = 0;
  level_ = step_ = 0;
  backoff_ = limits::fence_backoff_first;
  raised_ = now;
  ask_again_.reset();
  state_known_ = false;
  last_error_.clear();
  hold_.reset();
  turn_ = Turn::free;
  silences_.clear();
  note(FencerNote::Kind::cause, "", request.why, true);
  phase_ = request.delayed && !mutant::active("M23") ? Phase::asking_state : Phase::ready;
  if (!request.delayed && delay() > Duration{0}) {
    phase_ = Phase::waiting;
    due_ = now + delay();
    note(FencerNote::Kind::delay, "", fmt::format("pcmk_delay_base {}", format_duration(delay())), true);
  }
}

void Fencer::cancel(const std::string& why) {
  if (call_) to_cancel_.push_back(call_->run);
  call_.reset();
  end_probe();
  turn_ = Turn::free;
  note(FencerNote::Kind::cancelled, "", why, true);
  std::erase_if(supplies_, [this](const DeviceStep& supply) { return !restores_power(supply); });
  if (!supplies_.empty()) switch_on_ = SwitchOn{*request_, std::exchange(supplies_, {}), 0, 0, {}, true};
  request_.reset();
  phase_ = Phase::idle;
}

void Fencer::forget_supply(const DeviceStep& supply) {
  std::erase_if(supplies_,
                [&](const DeviceStep& one) { return one.device == supply.device && one.plug == supply.plug; });
}

bool Fencer::could_rely_on_host() const {
  return request_ && (turn_ == Turn::awaited || (request_->arbitrated_wait && attempts_ == 0)) &&
         (phase_ == Phase::asking_state || phase_ == Phase::waiting);
}

void Fencer::rely_on_host(bool target_cut_off) {
  if (!could_rely_on_host()) return;
  if (std::exchange(turn_, Turn::free) == Turn::awaited) {
    due_ = raised_;
    return note(FencerNote::Kind::delay, "", "one fence host runs both nodes and lets only one win: not waiting", true);
  }
  request_->wait = *std::exchange(request_->arbitrated_wait, std::nullopt);
  if (target_cut_off) request_->wait = Duration{0};
  due_ = raised_ + delay();
  const char* why = target_cut_off ? "sees that the other is paused or unplugged" : "lets only one win";
  note(FencerNote::Kind::delay, "",
       fmt::format("one fence host runs both nodes and {}: waiting only {}", why, format_duration(delay())), true);
}

void Fencer::heard_from_target() {
  heard_since_dispatch_ = true;
}

void Fencer::newer_boot_appeared() {
  if (switch_on_ && !switch_on_->several) {
    if (switch_on_->run != 0) to_cancel_.push_back(switch_on_->run);
    switch_on_.reset();
  }
  success_.reset();
  if (request_) cancel("the target has rebooted");
}

void Fencer::target_is_down() {
  if (request_ && request_->action == FenceAction::off) supplies_.clear();
}

void Fencer::executor_lost(Instant now) {
  if (switch_on_ && std::exchange(switch_on_->run, 0) != 0) doubt_switch_on(now);
  if (!call_) return;
  OpOutcome lost;
  lost.status = OpStatus::error;
  lost.reason = "duet-execd was lost while the agent ran";
  const auto run = call_->run;
  static_cast<void>(ended(run, lost, now));
}

bool Fencer::ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd) {
  if (switch_on_ && switch_on_->run == run) {
    switch_on_ended(outcome, now);
    return true;
  }
  if (probe_run_ != 0 && probe_run_ == run) {
    probe_ended(outcome, now);
    return true;
  }
  if (!call_ || (call_->run != run && !mutant::active("M36"))) return false;
  call_.reset();
  end_probe();
  if (phase_ == Phase::asking_state) {
    state_ended(outcome, now, from_duet_virtd);
  } else if (phase_ == Phase::off) {
    if (!stays_held(outcome, now)) off_ended(outcome, now);
  } else if (phase_ == Phase::verify) {
    verify_ended(outcome, now);
  }
  return true;
}

/// Certainly off: nothing to lose by going at once. Running or unknown: the favoured node shall win. A machine that
/// died a moment ago may still be "running" for its host, which tidies up: it is asked again for as long as the delay
/// lasts.
void Fencer::state_ended(const OpOutcome& outcome, Instant now, bool from_duet_virtd) {
  const bool off = exited_with(outcome, status_off);
  count_silence(outcome);
  const bool first_answer = !std::exchange(state_known_, true);
  const bool trusted = off && (trusts_off(*step(), from_duet_virtd) || mutant::active("PM20"));
  if (first_answer || trusted) {
    const char* const off_text = trusted ? "off" : "off, but this device is not known to be exact";
    const std::string state = off ? off_text : exited_with(outcome, status_on) ? "on" : agent_failure_text(outcome);
    note(FencerNote::Kind::device_result, "status", state, trusted, duration_of(outcome));
  }
  // A node with two supplies is off when both are: every device of the level is asked.
  const bool asked_all = step_ + 1 >= levels_[level_].steps.size();
  if (off && asked_all) off_answer_ = OffAnswer{request_->boot, levels_[level_].steps};
  if (trusted) {
    step_ = asked_all ? 0 : step_ + 1;
    if (asked_all) phase_ = Phase::ready;
    if (asked_all) turn_ = Turn::free;
    return;
  }
  step_ = 0;
  const Duration wait = delay();
  phase_ = Phase::waiting;
  if (attempts_ == 0) due_ = raised_ + wait;
  if (may_ask(now + limits::fence_status_again)) ask_again_ = now + limits::fence_status_again;
  if (first_answer) {
    note(FencerNote::Kind::delay, "", fmt::format("{}: waiting {}", request_->wait_why, format_duration(wait)), true);
  }
}

void Fencer::off_ended(const OpOutcome& outcome, Instant now) {
  const bool ok = exited_with(outcome, 0) || (mutant::active("M02") && outcome.status == OpStatus::timed_out);
  note(FencerNote::Kind::device_result, "off", ok ? "done" : agent_failure_text(outcome), ok, duration_of(outcome));
  if (!ok) {
    level_failed(agent_failure_text(outcome), now);
    return;
  }
  notes_.back().off_time = off_time(*step(), agents_, duration_of(outcome)).value_or(Duration{0});
  if (reset_sent_ && request_->action == FenceAction::off) {  // requested while the reset was under way
    step_ = 0;
    phase_ = Phase::ready;
    return;
  }
  verify_step(now);
}

/// An agent that cannot tell is believed. After a reset the power state tells nothing.
void Fencer::verify_step(Instant now) {
  const bool can_tell = offers(step()->agent, "status") && !step()->heuristic && !(reset_sent_ && step()->resets);
  if (can_tell && !mutant::active("M02")) {
    phase_ = Phase::verify;
  } else {
    unverified_ = unverified_ || !step()->heuristic;
    step_is_off(now);
  }
}

void Fencer::verify_ended(const OpOutcome& outcome, Instant now) {
  const bool off = exited_with(outcome, status_off);
  note(FencerNote::Kind::device_result, "status", off ? "off" : agent_failure_text(outcome), off, duration_of(outcome));
  // Asked again, only "on" takes back what it said: a management board has gone dark with the supplies of its machine.
  // Not if nobody was asked, or if there is a reason to fear that it is on.
  const bool asked = outcome.status == OpStatus::done || outcome.status == OpStatus::timed_out;
  if (off || (asks_again_ && asked && now >= on_doubted_until_ && !exited_with(outcome, status_on))) {
    step_is_off(now);
  } else {
    level_failed(exited_with(outcome, status_on)
                     ? "the device still says 'on' after off succeeded"
                     : "off succeeded, but the state could not be verified: " + agent_failure_text(outcome),
                 now);
  }
}

void Fencer::step_is_off(Instant now) {
  const std::size_t others = levels_[level_].steps.size() - 1;
  if (step_ + (asks_again_ ? 1 : 0) < others) {  // the last one has just said so
    ++step_;
    if (asks_again_) return verify_step(now);
    phase_ = Phase::ready;
    return;
  }
  // E3 (1): a boot that spoke after the dispatch may have been another one than the one switched off. Off is repeated;
  // for a node that is off already this takes milliseconds.
  if (heard_since_dispatch_) {
    step_ = 0;
    phase_ = Phase::ready;
    note(FencerNote::Kind::device_result, "off", "the node was still sending after the power-off request; repeating it",
         false);
    return;
  }
  // What an agent asked for before it was killed may be done late: a supply that was switched on again while the next
  // one went off has kept the machine running.
  if (others > 0 && !asks_again_) {
    asks_again_ = true;
    step_ = 0;
    return verify_step(now);
  }
  succeed(now);
}

void Fencer::level_failed(const std::string& why, Instant now) {
  last_error_ = why;
  if (attempts_ > 0) turn_ = Turn::to_be_checked;
  step_ = 0;
  if (level_ + 1 < levels_.size()) {
    ++level_;
    const Duration stagger = level_ == 1 ? request_->fallback_wait : Duration{0};
    const Duration wait = attempts_ == 1 && !request_->is_urgent() ? stagger + levels_[level_].delay() : Duration{0};
    phase_ = wait > Duration{0} ? Phase::waiting : Phase::ready;
    due_ = now + wait;
    ask_again_.reset();
    return;
  }
  note(FencerNote::Kind::failed, "", why, false);
  level_ = 0;
  phase_ = Phase::backing_off;
  due_ = now + (mutant::active("M21") ? Duration{0} : backoff());
  if (mutant::active("M22") && attempts_ >= 5) due_ = now + 24h;
  backoff_ = std::min(backoff_ * 2, limits::fence_backoff_max);
}

std::string Fencer::success_text() const {
  const bool fabric = levels_[level_].steps.back().fabric;
  if (!unverified_) return std::string{verified_off_text} + (fabric ? " at the fabric; the machine may still run" : "");
  return reset_sent_ ? "reset according to the agent, which cannot be confirmed"
                     : "off according to the agent, which has no status action";
}

void Fencer::succeed(Instant now) {
  note(FencerNote::Kind::done, "", success_text(), true, now - raised_);
  notes_.back().verified = !unverified_;
  success_ = request_;
  if (!unverified_) off_answer_ = OffAnswer{request_->boot, levels_[level_].steps};
  // Those of a level that failed may be off, too: a machine with several supplies is whole again when all are on.
  std::vector<DeviceStep> on_steps = levels_[level_].steps;
  for (const DeviceStep& step : on_steps) forget_supply(step);
  if (reset_sent_) on_steps.clear();
  std::move(supplies_.begin(), supplies_.end(), std::back_inserter(on_steps));
  supplies_.clear();
  std::erase_if(on_steps, [this](const DeviceStep& step) {
    return request_->action != FenceAction::reboot || !step.on_wanted || !restores_power(step);
  });
  const bool several = on_steps.size() > 1;
  if (!on_steps.empty()) switch_on_ = SwitchOn{*request_, std::move(on_steps), 0, 0, now, several};
  request_.reset();
  phase_ = Phase::idle;
}

void Fencer::retry_now(Instant now) {
  if (phase_ == Phase::backing_off) due_ = now;
}

std::vector<FencerNote> Fencer::take_notes() {
  return std::exchange(notes_, {});
}

std::optional<FenceRequest> Fencer::take_success() {
  return std::exchange(success_, std::nullopt);
}

}  // namespace duet

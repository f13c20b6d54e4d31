// SPDX-License-Identifier: Apache-2.0
// See job.hpp.
#include "core/fencing/job.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/fencing/off_time.hpp"

namespace duet {

namespace {

constexpr const char* slot_wait_text = "waiting for this node's next fencing slot";

OpOutcome ended_by_duet(const char* why, Duration took) {
  OpOutcome outcome;
  outcome.status = OpStatus::error;
  outcome.reason = vouched(why);
  outcome.took_ms = static_cast<decltype(outcome.took_ms)>(took / 1ms);
  return outcome;
}

}  // namespace

// ---- the request

FenceJob::FenceJob(FenceContext& context, PowerRestorer& restorer, FenceRequest request, std::string id,
                   std::vector<DeviceLevel> levels, Instant now)
    : context_{context},
      restorer_{restorer},
      request_{std::move(request)},
      id_{std::move(id)},
      first_{request_.race, now},
      turn_{request_.is_urgent() ? After::wait : After::cause, now} {
  use(std::move(levels));
  const Duration delay = window(turn_).earliest - now;
  FencerNote& told = note(Kind::cause, request_.why);
  told.delay = delay;
  if (!peer_goes_first()) {
    if (delay > Duration{0}) note(Kind::delay, "pcmk_delay_base " + format_duration(delay)).delay = delay;
  } else if (mutant::active("M23")) {
    turn_.proof = RaceProof::off;
  } else if (!levels_.empty()) {
    const bool asks = asks_in_first_wait();
    told.asked = asks ? levels_[0].steps.size() : 0;
    told.trusts_off = context_.power.trusts_off(levels_[0]);
    wait_.begin(For::first_window, now + delay, asks);
    if (!asks) announce_wait();
  }
}

/// A member is not off, so an untrusted "off" could only make the level stale. That would give the other node the task
/// of fencing for DLM, and the two could pass it back and forth for ever.
bool FenceJob::asks_in_first_wait() const {
  return peer_goes_first() &&
         (first_.race.contest != Contest::both_failed || context_.power.trusts_off(levels_[level_]));
}

void FenceJob::announce_wait() {
  const Duration delay = wait_.until() - first_.raised;
  if (delay <= Duration{0}) return;
  note(Kind::delay, concat(wait_text(), ": waiting ", format_duration(delay))).delay = delay;
}

bool FenceJob::is_between_calls() const {
  return !run_ && wait_.what() != For::nothing && !wait_.is_asking();
}

void FenceJob::use(std::vector<DeviceLevel> levels) {
  levels_ = std::move(levels);
  if (mutant::active("PM37")) std::ranges::reverse(levels_);
  // A device that has called a running node off may "succeed" without a power-off, so its level is the last resort.
  std::stable_partition(levels_.begin(), levels_.end(), [this](const DeviceLevel& level) {
    return !context_.power.is_refuted(level) || mutant::active("PM28");
  });
}

void FenceJob::update(const FenceRequest& request, Instant now) {
  // An administrator who asks for "off" is answered by this job, too.
  if (request.cause == CauseKind::administrator && request.action == FenceAction::off) request_.action = request.action;
  const bool becomes_urgent = request.is_urgent() && request.cause != request_.cause;
  FenceRace by_slots = request.race;
  by_slots.turn.reset();
  const bool becomes_first = !has_begun() && peer_goes_first() && !lets_peer_go_first(by_slots, now);
  const bool has_new_turn = request.race.turn != request_.race.turn;
  const bool is_lost_now = request.race.contest == Contest::loss && request_.race.contest < Contest::silence;
  request_.cause = request.cause;
  request_.why = request.why;
  request_.race = request.race;
  if (is_lost_now && !request.is_urgent()) limit_turn(now);
  if (has_new_turn) follow_host_turn(now);
  if (!becomes_urgent && !becomes_first) return;
  request_.action = request.action;
  first_.race = request.race;
  turn_ = {After::wait, now};
  silence_.forget_devices();
  if (wait_.what() != For::back_off) wait_.end();
}

void FenceJob::follow_host_turn(Instant now) {
  if (!request_.race.turn) first_.race.turn.reset();
  const bool waits = wait_.what() == For::first_window || wait_.what() == For::own_slot;
  if (!waits || window({After::wait, now}).rule != Window::Rule::turn) return;
  turn_ = {After::wait, now};
  wait_.end();
  note(Kind::delay, "the host has given this node the turn: not waiting").delay = now - first_.raised;
}

void FenceJob::cancel(const std::string& why) {
  note(Kind::cancelled, vouched(why));
  if (call_ && !mutant::active("TM12")) context_.cancel(call_->run);
  wait_.end();
  silence_.end_watch();
  silence_.forget_devices();
  restorer_.after_cancel(request_);
}

// ---- the wait for a window

const DeviceStep* FenceJob::supply() const {
  if (run_) return &run_->supply();
  if (level_ >= levels_.size() || wait_.supply() >= levels_[level_].steps.size()) return nullptr;
  return &levels_[level_].steps[wait_.supply()];
}

PowerOff FenceJob::order_in(const Turn& turn) const {
  const DeviceLevel* level = supply() != nullptr ? &levels_[level_] : nullptr;
  return {.after = turn.after,
          .raised = first_.raised,
          .since = turn.since,
          .urgent = request_.is_urgent(),
          .attempts = turn.after == After::failed_attempt ? failures_ : attempts_,
          .level = level_,
          .level_delay = level != nullptr ? level->delay() : Duration{0},
          .agent_delay = level != nullptr ? level->steps.front().agent_delay : Duration{0},
          .proof = turn.proof};
}

Window FenceJob::window(const Turn& turn) const {
  return power_off_window(turn.after == After::cause ? first_.race : request_.race, order_in(turn));
}

/// The window is checked at each dispatch, because the executor may have been away since the wait was planned.
void FenceJob::wait_for_window(Instant now) {
  if (const auto latest = window(turn_).latest; latest && now > *latest) turn_.after = After::wait;
  if (turn_.after == After::wait) turn_.since = now;
  const Instant opens = window(turn_).earliest;
  if (opens <= now) return;
  if (turn_.after == After::cause) return wait_.begin(For::first_window, opens, asks_in_first_wait());
  run_.reset();
  const DeviceStep& step = *supply();
  const bool tells = context_.offers(step.agent, "status") && !step.resets && context_.power.trusts_off(step, true);
  wait_.begin(For::own_slot, opens, tells && WindowWait::can_ask(levels_[level_].steps.size(), now, opens));
  first_.answered = true;
  FencerNote& told = note(Kind::delay, slot_wait_text);
  told.delay = opens - first_.raised;
  told.slot_wait = opens - now;
  told.longest_slot_wait = longest_slot_wait(request_.race);
}

bool FenceJob::could_rely_on_host() const {
  const bool waits = wait_.what() == For::first_window || wait_.what() == For::own_slot;
  return waits && turn_.proof == RaceProof::none &&
         window({turn_.after, turn_.since, RaceProof::one_host}).rule == Window::Rule::one_host;
}

void FenceJob::rely_on_host(RaceProof proof) {
  turn_.proof = proof;
  wait_.move_end(window(turn_).earliest);
  const Duration delay = wait_.until() - first_.raised;
  const char* why = proof == RaceProof::cut_off ? "sees that the other is paused or unplugged" : "lets only one win";
  const bool waits = turn_.after == After::cause && delay > Duration{0};
  const std::string rest = waits ? "waiting only " + format_duration(delay) : "not waiting";
  note(Kind::delay, concat("one fence host runs both nodes and ", why, ": ", rest)).delay = delay;
}

void FenceJob::retry_now(Instant now) {
  silence_.ask_anew();
  if (wait_.what() == For::back_off) wait_.move_end(now);
}

void FenceJob::state_read(Reading reading, const OpOutcome& outcome, Instant now) {
  if (reading == Reading::untrusted_off && mutant::active("PM20")) reading = Reading::off;
  const bool trusted = reading == Reading::off;
  const bool says_off = trusted || reading == Reading::untrusted_off;
  silence_.count(supply()->device, reading);
  const bool first_answer = !std::exchange(first_.answered, true);
  if (first_answer || trusted) {
    const char* const off_text = trusted ? "off" : "off, but this device is not known to be exact";
    note_result("status",
                says_off                 ? vouched(off_text)
                : reading == Reading::on ? worded("on")
                                         : agent_failure_text(outcome),
                trusted, outcome);
  }
  const std::vector<DeviceStep>& supplies = levels_[level_].steps;
  if (says_off && wait_.supply() + 1 == supplies.size()) context_.power.said_off({request_.boot, supplies});
  if (wait_.all_are_off(trusted, supplies.size(), now)) {
    turn_ = {After::wait, now, RaceProof::off};
    wait_.end();
  } else if (first_answer && !trusted) {
    announce_wait();
  }
}

// ---- the calls

void FenceJob::advance(Instant now, std::uint64_t& next_run) {
  if (failures_ > 0) silence_.ask_silent_devices(levels_, request_.target_name, now, next_run);
  if (call_) return silence_.ask_beside_order(*supply(), request_.target_name, now, next_run);
  wait_.resume_asking(supply() != nullptr ? levels_[level_].steps.size() : 0, now);
  if (wait_.is_over(now)) {
    wait_.end();
    if (run_) wait_for_window(now);
  }
  if (!run_ && wait_.what() == For::nothing) begin_level(now);
  if (wait_.is_asking()) wait_.ask(levels_[level_], request_.target_name, next_run);
  if (wait_.what() != For::nothing) return;
  call_ = Call{next_run++, now};
  if (run_->next() != LevelRun::Next::verify) return give_order(now, call_->run);
  const DeviceStep& step = *supply();
  context_.calls.emplace_back(
      agent_call(step, request_.target_name, step.status_action, step.status_timeout, call_->run));
}

std::string FenceJob::staleness(const DeviceLevel& level) const {
  if (!context_.power.is_stale(level, request_.boot) || mutant::active("SP1")) return {};
  return stale_plug_text(*std::ranges::find_if(level.steps, &DeviceStep::is_supply), request_.target_name);
}

/// Afterwards the job either waits, or has a level that is due for its first order.
void FenceJob::begin_level(Instant now) {
  if (level_ == 0 && device_back_ && *device_back_ <= now) device_back_.reset();
  Sentence obstacle = vouched(supply() == nullptr ? "no usable fence device covers it" : staleness(levels_[level_]));
  if (obstacle.empty()) obstacle = silence_.obstacle(levels_[level_], now);
  if (obstacle.empty()) {
    if (silence_.reports_off(levels_[level_], now)) turn_ = {After::wait, now, RaceProof::off};
    wait_for_window(now);
    if (wait_.what() == For::nothing) run_.emplace(context_, levels_[level_]);
    return;
  }
  if (level_ == 0 && supply() != nullptr) ++attempts_;
  level_failed(obstacle, now);
  if (wait_.what() == For::nothing) begin_level(now);
}

void FenceJob::give_order(Instant now, std::uint64_t run) {
  if (level_ == 0 && run_->is_at_first_supply() && !hold_.is_active()) ++attempts_;
  const DeviceStep& step = *supply();
  restorer_.before_off(step, run_->level().fencing_steps() > 1, request_.action, now);
  note(Kind::dispatch, request_.why).step = "off";
  silence_.begin_order();
  RunFenceAgent order = run_->order(request_, run);
  order.timeout = std::min(order.timeout, watch_order(now).value_or(order.timeout));
  HostHold::ask_for_report(find_agent(context_.agents, step.agent), order);
  context_.calls.emplace_back(std::move(order));
}

std::optional<Duration> FenceJob::watch_order(Instant now) {
  // A silent device is not given up early in favour of a level that has reported a running node as off.
  const bool has_next =
      level_ + 1 < levels_.size() && !context_.power.is_refuted(levels_[level_ + 1]) && !mutant::active("TM4");
  const Instant sent = std::max(now, call_->dispatched + supply()->agent_delay);
  const Window within = turn_.overtaken.value_or(window(turn_));
  const bool is_timed = off_time(*supply(), context_.agents, Duration{0}).has_value();
  return silence_.watch(*supply(), {order_deadline(request_.race, within, sent - now, now), has_next}, sent, is_timed);
}

/// A lost peer has windows of its own, and orders that were planned before the loss must not last into them (S5).
void FenceJob::limit_turn(Instant now) {
  if (!run_ && turn_.after != After::cause) return;  // the next level waits for a slot
  turn_.overtaken = window_from_loss(request_.race, now);
  if (call_ && run_->next() != LevelRun::Next::verify) watch_order(now);
}

void FenceJob::heard_from_target() {
  if (run_) run_->heard_from_target();
}

bool FenceJob::ended(std::uint64_t run, const OpOutcome& outcome, Instant now, bool from_duet_virtd) {
  if (const auto reading = context_.power.read(PowerStates::Reason::order, run, outcome, from_duet_virtd)) {
    if (silence_.ends_order(*reading, now)) end_silent_order(now);
    return true;
  }
  if (const auto reading = context_.power.read(PowerStates::Reason::wait, run, outcome, from_duet_virtd)) {
    state_read(*reading, outcome, now);
    return true;
  }
  if (const auto reading = context_.power.read(PowerStates::Reason::silence, run, outcome, from_duet_virtd)) {
    silent_device_read(run, *reading, outcome, now);
    return true;
  }
  if (!call_ || (call_->run != run && !mutant::active("M36"))) return false;
  call_.reset();
  if (run_->next() == LevelRun::Next::verify) {
    verification_ended(outcome, now);
  } else {
    order_ended(outcome, false, now);
    silence_.end_watch();
  }
  return true;
}

void FenceJob::executor_lost(Instant now) {
  const OpOutcome lost = ended_by_duet("duet-execd was lost while the agent ran", Duration{0});
  if (!context_.power.drop(PowerStates::Reason::wait).empty()) state_read(Reading::failed, lost, now);
  silence_.ask_anew();
  if (call_) static_cast<void>(ended(call_->run, lost, now, false));
}

/// The device may have the order and carry it out later, so its failure is no evidence that the target still runs.
void FenceJob::end_silent_order(Instant now) {
  const Call call = *std::exchange(call_, std::nullopt);
  context_.cancel(call.run);
  order_ended(ended_by_duet(SilenceWatch::text, now - call.dispatched), true, now);
}

void FenceJob::silent_device_read(std::uint64_t run, Reading reading, const OpOutcome& outcome, Instant now) {
  const auto [device, usable_from] =
      silence_.recover(run, reading, outcome, now, pause_before(request_.race, order_in({After::silence, now})));
  if (reading == Reading::failed) note_result("status", agent_failure_text(outcome), false, outcome).device = device;
  if (!usable_from) return;
  device_back_ = std::max(device_back_, usable_from);
  if (wait_.what() == For::back_off) wait_.move_end(std::min(wait_.until(), *device_back_));
}

bool FenceJob::is_held(const OpOutcome& outcome, Instant now) {
  const bool was_held = hold_.is_active();
  const auto after = hold_.read(find_agent(context_.agents, supply()->agent), outcome, now);
  if (!after) return false;
  if (!was_held) note(Kind::delay, HostHold::text);
  turn_ = {*after, now};
  const Window next = window(turn_);
  wait_.begin(For::hold, next.earliest);
  if (next.rule == Window::Rule::resumed) {
    hold_.waits_for_slot();
    note(Kind::delay, "the pause is over: waiting for the node to rejoin, or for a later fencing slot");
  }
  return true;
}

void FenceJob::order_ended(const OpOutcome& outcome, bool was_silent, Instant now) {
  if (is_held(outcome, now)) return;
  const bool ok = exited_with(outcome, 0) || (mutant::active("M02") && outcome.status == OpStatus::timed_out);
  FencerNote& told = note_result("off", ok ? worded("done") : agent_failure_text(outcome), ok, outcome);
  if (!ok) {
    told.device_failed = !supply()->heuristic;
    silence_.order_failed(*supply(), outcome, was_silent);
    return level_failed(agent_failure_text(outcome), now);
  }
  if (const auto took = off_time(*supply(), context_.agents, told.took)) {
    told.off_time = *took;
    if (silence_.has_answered(now) || mutant::active("LD3")) told.timed_outlet = timed_outlet(*supply());
  }
  run_->order_succeeded(request_.action);
  level_advanced(now);
}

void FenceJob::verification_ended(const OpOutcome& outcome, Instant now) {
  const bool off = exited_with(outcome, status_off);
  FencerNote& told = note_result("status", off ? worded("off") : agent_failure_text(outcome), off, outcome);
  if (run_->confirms(outcome, restorer_.may_still_power_on(now))) return level_advanced(now);
  told.device_failed = true;
  level_failed(exited_with(outcome, status_on)
                   ? worded("the device still says 'on' after off succeeded")
                   : worded("off succeeded, but the state could not be verified: {}", agent_failure_text(outcome)),
               now);
}

void FenceJob::level_advanced(Instant now) {
  // An earlier "off" may have been refuted since the level began.
  if (const std::string why = staleness(run_->level()); !why.empty()) return level_failed(vouched(why), now);
  if (run_->next() == LevelRun::Next::repeat) {
    note_result("off", worded("the node was still sending after the power-off request; repeating it"), false, {});
  }
  if (!has_succeeded()) return;
  FencerNote& told = note(Kind::done, vouched(run_->success_text()));
  told.took = now - first_.raised;
  told.verified = run_->is_verified();
  told.at_fabric = run_->level().steps.back().fabric;
  if (told.verified) context_.power.said_off({request_.boot, run_->level().steps});
  silence_.forget_devices();
  restorer_.after_success(request_, run_->level(), run_->was_reset(), now);
}

void FenceJob::level_failed(const Sentence& why, Instant now) {
  last_error_ = why;
  if (has_begun()) turn_ = {After::wait, now};
  hold_ = {};
  run_.reset();
  if (level_ + 1 < levels_.size()) {
    ++level_;
    const Duration pause = pause_before(first_.race, order_in({After::failed_level, now}));
    return wait_.begin(pause > Duration{0} ? For::level_delay : For::nothing, now + pause);
  }
  note(Kind::failed, why, false);
  level_ = 0;
  ++failures_;
  const Instant again = now + pause_before(request_.race, order_in({After::failed_attempt, now}));
  wait_.begin(For::back_off, std::min(again, device_back_.value_or(again)));
}

std::optional<Instant> FenceJob::next_wakeup() const {
  return earlier_wakeup(wait_.next_wakeup(), silence_.next_wakeup());
}

// ---- the reports

FencerNote& FenceJob::note(Kind kind, const Sentence& text, bool ok) {
  const DeviceStep* step = supply();
  context_.notes.push_back({.kind = kind,
                            .request = request_,
                            .request_id = id_,
                            .device = step != nullptr ? step->device : "",
                            .step = {},
                            .text = text,
                            .ok = ok,
                            .attempt = attempts_});
  return context_.notes.back();
}

FencerNote& FenceJob::note_result(const char* step, const Sentence& text, bool ok, const OpOutcome& outcome) {
  FencerNote& told = note(Kind::device_result, text, ok);
  told.step = step;
  told.took = std::chrono::milliseconds{outcome.took_ms};
  return told;
}

bool FenceJob::backs_off() const {
  return wait_.what() == For::back_off || (wait_.what() == For::own_slot && level_ == 0);
}

std::string FenceJob::wait_text() const {
  return wait_reason(first_.race, window({After::cause, first_.raised}).rule);
}

std::string FenceJob::step_text() const {
  if (backs_off()) return "retry";
  if (wait_.what() == For::own_slot) return slot_wait_text;
  const std::string device = supply() != nullptr ? supply()->device : "no device";
  if (run_ && run_->next() == LevelRun::Next::verify) return "verifying the power-off through " + device;
  if (wait_.what() == For::nothing) return "power-off requested through " + device + ", no answer yet";
  if (wait_.is_asking() && !first_.answered) return "querying the power state through " + device;
  if (!peer_goes_first()) return "delayed by pcmk_delay_base or pcmk_delay_max";
  return "delayed because " + wait_text();
}

FencingProgress FenceJob::progress(Instant now) const {
  FencingProgress progress;
  progress.target = request_.target;
  progress.cause = request_.cause;
  // Earlier errors would have the status suggest a confirmation, for a node that is about to resume.
  progress.step = hold_.is_active() ? HostHold::text : step_text();
  if (hold_.is_active()) return progress;
  const bool running = call_ || (run_ && run_->next() == LevelRun::Next::verify);
  progress.attempts = attempts_ - (running && has_begun() ? 1U : 0U);  // only finished attempts
  progress.last_error = last_error_;
  progress.has_failed = failures_ > 0;
  if (wait_.what() != For::nothing && (first_.answered || !wait_.is_asking())) {
    progress.next_try_ms = std::max<std::int64_t>(1, (wait_.until() - now) / 1ms);
  }
  return progress;
}

void FenceJob::check() const {
  wait_.check();
  silence_.check();
  if (run_) run_->check();
  DUET_INVARIANT(!has_succeeded());
  DUET_INVARIANT(!call_ || (run_ && wait_.what() == For::nothing));
  DUET_INVARIANT(!run_ || wait_.what() == For::nothing || wait_.what() == For::hold);
  DUET_INVARIANT(!hold_.is_active() || has_begun());
  DUET_INVARIANT(call_ || !context_.power.is_asking(PowerStates::Reason::order));
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See fencing.hpp. The decision itself is in core/fencing/decision.cpp.
#include "core/node/members/fencing.hpp"

#include <utility>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/sbd/margin.hpp"
#include "core/xvm/host_mark.hpp"

namespace duet::node {

void FenceController::poll(NodeId target) {
  end_sbd_wait(target);
  record_evidence(target);  // first, because the cause holds until the evidence is pending
  const auto cause = facts_.cause();
  Fencer::Levels levels;
  if (cause) {
    levels = [&] {
      const Node* node = config_.effective().node(target);
      if (node == nullptr) return std::vector<DeviceLevel>{};
      const std::string salt = step_.identity().name + cause->boot.get();
      return device_levels(config_.effective(), *node, salt, state_, fencer_.agents());
    };
  }
  const Instant clock = mutant::active("M07") ? Instant{step_.wall().unix_ms * 1ms} : now();
  fencer_.want(cause, levels, clock);
  common_host_.poll(target);
  for (ExecRequest& request : fencer_.advance(clock, runs_.counter())) execute(target, std::move(request));
  for (FencerNote& note : fencer_.take_notes()) {
    reword(note);
    report(note);
  }
  if (const auto next = fencer_.next_wakeup(); next) step_.wake_at(*next);
  facts_.wake_for_causes(target);
}

void FenceController::execute(NodeId target, ExecRequest request) {
  const auto* call = std::get_if<RunFenceAgent>(&request);
  if (call != nullptr && call->agent == sbd_agent && (call->action == "reboot" || call->action == "off")) {
    if (const std::string why = sbd_.obstacle(target); !why.empty()) return fail_call(call->run, why);
    sbd_run_ = call->run;
  }
  step_.execute(std::move(request));
}

void FenceController::fail_call(std::uint64_t run, const std::string& why) {
  OpOutcome outcome;
  outcome.status = OpStatus::error;
  outcome.reason = vouched(why);
  fencer_.ended(run, outcome, now());
  step_.wake_at(now() + 1ms);  // for the next level
}

void FenceController::record_evidence(NodeId target) {
  if (const auto success = fencer_.take_success(); success && !evidence_.is_pending()) {
    evidence_.record(evidence_.create(EvidenceKind::fenced, success->target, success->boot, success->why));
  }
  if (const auto retry = evidence_.retry_at(); retry && now() < *retry) return step_.wake_at(*retry);
  if (config_.options().stonith_enabled || evidence_.is_pending()) return;
  // An explicit, committed choice: a lost peer counts as down (S18). No solo epoch follows from it.
  const NodeState& node = state_.node(target);
  if (node.unclean && peer_.saw_machine_loss() && view_.may_decide() && !view_.sees(target)) {
    evidence_.record(
        evidence_.create(EvidenceKind::fencing_disabled, target, node.incarnation.boot, "stonith-enabled=false"));
  }
}

FenceEvent FenceController::history_event(const FencerNote& note, FenceOutcome outcome) const {
  const Incarnation& own = step_.incarnation();
  const Verified off = note.at_fabric ? Verified::fabric_off : Verified::power_off;
  return {.id = formatted("{}-{}-{}-{}", self().get(), own.boot.get().substr(0, 8), own.start, note.request_id),
          .target = note.request.target,
          .by = self(),
          .boot = note.request.boot,
          .cause = note.request.cause,
          .action = note.request.action,
          .outcome = outcome,
          .device = note.device,
          .detail = note.text,
          .attempts = note.attempt,
          .unix_ms = step_.wall().unix_ms,
          .verified = note.verified ? off : Verified::nothing};
}

/// The fencer knows neither the target's host, nor why its cause has gone.
void FenceController::reword(FencerNote& note) {
  hosts_.read(note);
  if (note.kind == FencerNote::Kind::cancelled && evidence_.is_confirming())
    note.text = worded("an administrator has confirmed that it is off");
}

void FenceController::report(const FencerNote& note) {
  events_.fencing(note, name_of(note.request.target));
  TraceText text{{"cause", note.request_id},
                 {"cause_kind", std::string{to_string(note.request.cause)}},
                 {"target", std::to_string(note.request.target.get())},
                 {"target_boot", note.request.boot.get()},
                 {"request", note.request_id},
                 {"device", note.device},
                 {"why", note.text}};
  if (const FenceRace& race = note.request.race; !race.delay_is_configured && race.delay > limits::fence_delay_default)
    text[race.delay_is_unsure ? "unsure_ms" : "learnt_ms"] = std::to_string(race.delay / 1ms);
  const std::string& target = note.request.target_name;
  switch (note.kind) {
    case FencerNote::Kind::cause:
      step_.log(Level::warning, target + " is to be fenced: ", note.text);
      text["delay_ms"] = std::to_string(note.delay / 1ms);
      text["asked"] = std::to_string(note.asked);
      if (note.asked > 0 && !note.trusts_off) text["trusts_off"] = "no";
      return step_.trace(TraceKind::fence_cause, text);
    case FencerNote::Kind::delay:
      step_.log(Level::notice, formatted("fencing {}: {}", target, note.text));
      text["delay_ms"] = std::to_string(note.delay / 1ms);
      if (note.slot_wait > Duration{0}) {
        text["slot_ms"] = std::to_string(note.slot_wait / 1ms);
        text["longest_ms"] = std::to_string(note.longest_slot_wait / 1ms);
      }
      return step_.trace(TraceKind::fence_delay, text);
    case FencerNote::Kind::dispatch:
      step_.log(Level::notice, formatted("fencing {} through {}, try {}", target, note.device, note.attempt));
      peer_.power_off_sent();
      text["action"] = "off";
      text["run"] = std::to_string(runs_.counter() - 1);
      step_.trace(TraceKind::fence_dispatch, text);
      if (mutant::active("M01")) {
        evidence_.apply({EvidenceKind::fenced, note.request.target, note.request.boot, "M01", "", {}});
      }
      return;
    case FencerNote::Kind::device_result:
      devices_.note_order(note);
      note_off_time(note);
      return step_.log(note.ok ? Level::info : Level::warning,
                       formatted("{} {} of {}: ", note.device, note.step, target), note.text);
    case FencerNote::Kind::done:
      text["result"] = "ok";
      text["verified"] = note.verified ? "yes" : "no";
      step_.trace(TraceKind::fence_done, text);
      evidence_.publish_with_evidence(history_event(note, FenceOutcome::succeeded));
      return devices_.check_unverified_now();
    case FencerNote::Kind::failed:
      step_.log(Level::error, formatted("fencing {} failed: ", target), note.text);
      text["result"] = "failed";
      step_.trace(TraceKind::fence_done, text);
      return history_.publish(history_event(note, FenceOutcome::failed));
    case FencerNote::Kind::cancelled:
      step_.log(Level::notice, formatted("fencing {} is cancelled: {}", target, note.text));
      return step_.trace(TraceKind::fence_cancel, text);
    case FencerNote::Kind::switched_on:
      return step_.log(note.ok ? Level::info : Level::error, formatted("powering {} on again: ", target), note.text);
  }
}

void FenceController::note_off_time(const FencerNote& note) {
  if (note.timed_outlet != 0) delay_.measured(note.timed_outlet, note.off_time, note.took);
  const Duration limit = longest_fence_delay(config_.options());
  if (limit == Duration{0} || 2 * note.off_time <= limit) return;
  step_.log(Level::warning,
            formatted("{} needed more than half of the fencing delay of {} to power {} off; see duet doctor",
                      note.device, format_duration(delay_.value()), note.request.target_name));
}

void FenceController::on_fence_agent_ended(const RunEnded& ended) {
  if (const auto target = config_.peer(); target && ended.run == sbd_run_) {
    const auto& report = state_.node(*target).fitness.sbd;
    const bool waits = report && exited_with(ended.outcome, 0) && !mutant::active("SB1");
    const Duration margin = waits ? sbd::missing_margin(*report) : Duration{0};
    if (margin > Duration{0}) {
      step_.log(Level::notice, formatted("fencing {}: waiting {} beyond sbd's msgwait, for a watchdog that resets at "
                                         "its second expiry",
                                         name_of(*target), format_duration(margin)));
    }
    sbd_wait_ = SbdWait{ended, now() + margin};
    return end_sbd_wait(*target);
  }
  fencer_.ended(ended.run, ended.outcome, now(), xvm::names_duet_virtd(ended.output));
}

void FenceController::end_sbd_wait(NodeId target) {
  if (!sbd_wait_) return;
  if (now() < sbd_wait_->until) return step_.wake_at(sbd_wait_->until);
  const RunEnded ended = std::exchange(sbd_wait_, std::nullopt)->ended;
  if (const std::string why = sbd_.reported_flaw(target); !why.empty()) return fail_call(ended.run, why);
  fencer_.ended(ended.run, ended.outcome, now());
}

void FenceController::on_executor_lost() {
  agent_unsupervised_ = fencer_.begun().has_value();
  // This node's slot may pass before an agent can be run again (S5).
  if (!agent_unsupervised_) fencer_.want(std::nullopt, {}, now());
  fencer_.executor_lost(now());
}

}  // namespace duet::node

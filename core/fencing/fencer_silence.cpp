// SPDX-License-Identifier: Apache-2.0
// A device that has died, usually with its host, keeps its agent waiting for the whole timeout. A slow device does the
// same, but it answers a status query meanwhile. So where a later level exists, a device that answers neither gives
// way.
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/fencer.hpp"

namespace duet {

namespace {

/// Most power-offs are done by then, and cost no second session on the device.
constexpr Duration probe_after = 1s;
constexpr Duration probe_again = 5s;
/// fence_xvm has repeated its request by the end of probe_after and this.
constexpr Duration shortest_silence = 2s;
constexpr int usual_answers_missed = 3;
/// Of a device that has not answered this duetd yet.
constexpr Duration assumed_answer_time = 3s;
/// For the power-off of a device that was silent throughout the wait. The next level can still begin in the same slot.
constexpr Duration last_chance = 1s;

}  // namespace

Duration Fencer::answer_limit(const ObjectId& device) const {
  const auto known = answer_times_.find(device);
  if (mutant::active("TM5")) return Duration{0};
  return usual_answers_missed * (known == answer_times_.end() ? assumed_answer_time : known->second);
}

/// Every second attempt gives each device its whole timeout, in case it only takes one request at a time. A level that
/// has called a running node off is no reason to hurry.
bool Fencer::may_give_way(const DeviceStep& step) const {
  if (level_ + 1 >= levels_.size() || (attempts_ % 2 == 0 && !mutant::active("TM6"))) return false;
  const auto is_refuted = [this](const DeviceStep& one) { return refuted_.contains(one.device); };
  return offers(step.agent, "status") && !step.heuristic && !mutant::active("TM4") &&
         std::ranges::none_of(levels_[level_ + 1].steps, is_refuted);
}

/// Of a query while this node waits. Its short timeout shows nothing about a device that is always slow.
void Fencer::count_silence(const OpOutcome& outcome) {
  const ObjectId& device = step()->device;
  if (outcome.status == OpStatus::timed_out && answer_limit(device) <= limits::fence_status_timeout) {
    silences_[device] += limits::fence_status_timeout;
  } else {
    silences_.erase(device);
  }
}

Duration Fencer::watch_for_silence(const DeviceStep& step, Duration timeout, Instant now) {
  const auto silence = silences_.extract(step.device);
  if (!may_give_way(step)) return timeout;
  if (silence && silence.mapped() >= shortest_silence) return std::min(timeout, last_chance + step.agent_delay);
  probe_due_ = now + probe_after;
  return timeout;
}

void Fencer::advance_probe(Instant now, std::uint64_t& next_run, std::vector<ExecRequest>& out) {
  if (!probe_due_ || now < *probe_due_) return;
  probe_due_.reset();
  probe_run_ = next_run++;
  const Duration limit = std::max(shortest_silence, answer_limit(step()->device));
  out.emplace_back(agent_call(*step(), request_->target_name, step()->status_action, limit, probe_run_));
}

/// A failure is an answer too: a device with one session refuses the second.
void Fencer::probe_ended(const OpOutcome& outcome, Instant now) {
  probe_run_ = 0;
  if (outcome.status != OpStatus::timed_out && !mutant::active("TM7")) {
    probe_due_ = now + probe_again;
    return;
  }
  OpOutcome silent;
  silent.status = OpStatus::error;
  silent.reason = "the device answers neither the power-off nor a status query";
  silent.took_ms = static_cast<decltype(silent.took_ms)>((now - call_->dispatched) / 1ms);
  to_cancel_.push_back(std::exchange(call_, std::nullopt)->run);
  if (!stays_held(silent, now)) off_ended(silent, now);
}

void Fencer::end_probe() {
  probe_due_.reset();
  if (probe_run_ != 0) to_cancel_.push_back(std::exchange(probe_run_, 0));
}

}  // namespace duet

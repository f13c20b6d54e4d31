// SPDX-License-Identifier: Apache-2.0
// See unit_job.hpp.
#include "platform/units/unit_job.hpp"

#include <utility>

namespace duet::units {

namespace {

constexpr Duration retry_pause{100ms};

/// Why a job did not do what it should: systemd's word for its end, the unit's state, and how the service ended.
std::string in_words(const std::string& result, const std::string& state, const ServiceEnd& end) {
  std::string why = "systemd: " + result + ", the unit is " + state;
  if (end.result == "success") {
    if (result == "done") why += "; it exited right after starting, or a condition of the unit is not met";
  } else if (!end.result.empty()) {
    why += " (" + end.result + ", status " + std::to_string(end.status) + ')';
  }
  return end.text.empty() ? why : why + "; its last status: " + end.text;
}

}  // namespace

UnitJob::UnitJob(Loop& loop, UnitManager& units, JobKind kind, std::string unit, Duration limit, Done done)
    : units_{units},
      kind_{kind},
      unit_{std::move(unit)},
      done_{std::move(done)},
      again_{loop, [this] { begin(); }},
      deadline_{loop, [this] { finish(failed(Errc::timeout, "the systemd job did not finish in time")); }} {
  observer_ = units_.observe({.job_removed =
                                  [this](const std::string& job, const std::string& result) {
                                    if (!job_.empty() && job == job_) take_end(result);
                                  },
                              .unit_changed = [](const UnitChange&) {},
                              .connected = [] {},
                              .lost =
                                  [this] {
                                    if (job_.empty()) return;
                                    // Its end may go unseen: ask for the same again, that is merged or a success.
                                    job_.clear();
                                    again_.arm_in(retry_pause);
                                  }});
  deadline_.arm_in(limit);
  again_.arm(Instant{});
}

Result<void> UnitJob::failed(Errc code, std::string why) const {
  return fail(code, unit_ + (kind_ == JobKind::start ? " failed to start" : " failed to stop"), std::move(why));
}

void UnitJob::begin() {
  units_.begin_job(kind_, unit_, guarded([this](const Result<std::string>& job) {
                     if (job) {
                       job_ = *job;
                     } else if (job.error().code == Errc::try_again) {
                       again_.arm_in(retry_pause);
                     } else if (job.error().code == Errc::not_found && kind_ != JobKind::start) {
                       finish({});  // what is unknown does not run
                     } else {
                       finish(failed(job.error().code, job.error().what));
                     }
                   }));
}

void UnitJob::take_end(const std::string& result) {
  job_.clear();
  result_ = result;
  if (result == "canceled") return finish(failed(Errc::busy, "another job for this unit replaced it"));
  if (result == "done" && kind_ != JobKind::start) return finish({});
  units_.query(unit_, guarded([this](const Result<UnitState>& state) { take_state(state); }));
}

/// A start that is done does not mean that the service runs: a condition of the unit may have failed, or the process
/// has ended at once.
void UnitJob::take_state(const Result<UnitState>& state) {
  if (!state && state.error().code == Errc::try_again) return again_.arm_in(retry_pause);
  if (!state) return finish(failed(Errc::backend, state.error().what));
  if (kind_ == JobKind::start && state->is_up()) return finish({});
  const std::string path = state->path;
  units_.service_end(path, guarded([this, active = state->active_state](const Result<ServiceEnd>& end) {
                       finish(failed(result_ == "timeout" ? Errc::timeout : Errc::backend,
                                     in_words(result_, active, end.value_or(ServiceEnd{}))));
                     }));
}

void UnitJob::finish(const Result<void>& result) {
  again_.cancel();
  deadline_.cancel();
  observer_.reset();
  life_.reset();
  const Done done = std::move(done_);
  done(result);
}

}  // namespace duet::units

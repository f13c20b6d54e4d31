// SPDX-License-Identifier: Apache-2.0
// The executor and duet-execd find each other again: after a restart of duetd (adopt) or of duet-execd (compare).
#include <algorithm>
#include <utility>

#include "core/executor/executor.hpp"

namespace duet {

void Executor::connected(const ExecWelcome& welcome, Instant now) {
  connected_ = true;
  if (adopted_) {
    compare(welcome, now);
    return;
  }
  adopted_ = true;
  // No two lives of duetd in a boot use the same number for a run.
  next_run_ = (std::uint64_t{welcome.duetd_start} << 32) | 1U;
  adopt(welcome);
}

void Executor::lost() {
  connected_ = false;
}

bool Executor::awaits_result() const {
  return std::ranges::any_of(lanes_, [](const auto& item) { return item.second.running.has_value(); });
}

void Executor::adopt(const ExecWelcome& welcome) {
  for (const KeptRun& kept : welcome.runs) {
    const bool monitor = !kept.op.valid();
    if (monitor) {
      outbox_.emplace_back(kept.outcome ? ExecRequest{AckResult{kept.run}} : ExecRequest{CancelRun{kept.run}});
      if (kept.outcome || lanes_[kept.resource].running) continue;  // else it holds its lane until it is dead (S9)
    }
    Lane& lane = lanes_[kept.resource];
    lane.highest = std::max(lane.highest, kept.op);
    if (kept.outcome) {
      kept_.push_back(kept);  // acknowledged when the report is in the stream
      continue;
    }
    RunAgent job;
    job.run = kept.run;
    job.op = kept.op;
    job.resource = kept.resource;
    job.action = kept.action;
    lane.running = Running{std::move(job), monitor};
  }
}

void Executor::report_delivered() {
  for (const KeptRun& kept : std::exchange(kept_, {})) acknowledge(kept.run, kept.resource, kept.action);
}

void Executor::compare(const ExecWelcome& welcome, Instant now) {
  std::vector<std::pair<std::uint64_t, OpOutcome>> endings;
  for (auto& [resource, lane] : lanes_) {
    if (!lane.running) continue;
    const auto run = lane.running->job.run;
    const auto kept =
        std::find_if(welcome.runs.begin(), welcome.runs.end(), [&](const KeptRun& item) { return item.run == run; });
    if (kept == welcome.runs.end()) {
      never_begun(lane);
    } else if (kept->outcome) {
      endings.emplace_back(run, *kept->outcome);
    } else if (lane.running->cancelled) {
      outbox_.emplace_back(CancelRun{run});  // it may not have heard of it, and an order waits
    }
  }
  for (const auto& [run, outcome] : endings) ended(run, outcome, now);
  // The rest is done with, but the acknowledgement was lost. A failed stop that is kept for ever would be told by the
  // next duetd as if it were new.
  for (const KeptRun& kept : welcome.runs) {
    if (kept.outcome && !is_needed(kept)) outbox_.emplace_back(AckResult{kept.run});
  }
}

bool Executor::is_needed(const KeptRun& kept) const {
  const auto same = [&](const auto& other) { return other.run == kept.run; };
  const auto held = held_.find(kept.resource);
  return std::ranges::any_of(results_, same) || std::ranges::any_of(kept_, same) ||
         (held != held_.end() && std::ranges::contains(held->second, kept.run));
}

/// duet-execd writes an order down before it begins it: what it does not know was lost with the connection, and that is
/// nobody's failure. A stop or a look is done now, unless its decision is out of date; a start may be too old.
void Executor::never_begun(Lane& lane) {
  RunAgent job = std::move(lane.running->job);
  const bool outdated = lane.running->outdated;
  lane.running.reset();
  if (!job.op.valid()) return;  // a monitor: it is still due
  notes_.push_back({false, job, voided("the request did not reach duet-execd")});
  if (activates(job.action) || outdated || lane.queued) {
    finish_order(lane, job, voided("the request did not reach duet-execd"));
  } else {
    lane.queued = std::move(job);
  }
}

std::vector<ReportedOp> Executor::report() const {
  std::vector<ReportedOp> report;
  for (const KeptRun& kept : kept_) report.push_back({kept.resource, kept.op, kept.action, true, kept.outcome});
  // Nobody in the new state waits for such a result: that the stop has failed would be lost (S2), or that
  // the resource may have arrived on the other node.
  for (const Result& result : results_) {
    const OpResult& ended = result.message;
    if (local_effect(ended.action) == Action::stop)
      report.push_back({ended.resource, ended.id, ended.action, true, ended.outcome});
  }
  for (const auto& [resource, lane] : lanes_) {
    if (lane.running && lane.running->job.op.valid()) {
      report.push_back({resource, lane.running->job.op, lane.running->job.action, true, std::nullopt});
    }
  }
  return report;
}

}  // namespace duet

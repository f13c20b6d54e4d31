// SPDX-License-Identifier: Apache-2.0
// See run_trace.hpp.
#include "daemon/execd/runs/run_trace.hpp"

#include <utility>

#include "core/message/run_event.hpp"
#include "platform/clock/clock.hpp"

namespace duet::execd {

void RunTrace::adopt(const std::vector<KeptRun>& runs) {
  for (const KeptRun& run : runs) {
    if (run.outcome) {
      write(run_event(TraceKind::exec_end, run));
    } else {
      runs_.emplace(run.run, Run{run, true});
    }
  }
}

void RunTrace::ordered(const ExecRequest& request) {
  if (const auto* const order = std::get_if<RunAgent>(&request)) {
    runs_.try_emplace(order->run,
                      Run{{order->run, order->op, order->resource, order->action, order->interval, {}}, false});
  }
  if (const auto* const order = std::get_if<RunFenceAgent>(&request)) fencing_[order->run] = order->action;
}

void RunTrace::answered(const ExecReply& reply) {
  if (const auto* const begin = std::get_if<RunBegun>(&reply)) begun(begin->run);
  if (const auto* const end = std::get_if<RunEnded>(&reply)) ended(*end);
}

/// A stop that is repeated after a restart of duet-execd is still the same run.
void RunTrace::begun(std::uint64_t number) {
  const auto found = runs_.find(number);
  if (found == runs_.end() || std::exchange(found->second.begun, true)) return;
  write(run_event(TraceKind::exec_begin, found->second.about));
}

void RunTrace::ended(const RunEnded& end) {
  const OpStatus status = end.outcome.status;
  if (const auto fenced = fencing_.extract(end.run); fenced && status == OpStatus::done) {
    write({TraceKind::dev_result,
           0,
           {},
           0,
           {{"action", fenced.mapped()},
            {"run", std::to_string(end.run)},
            {"rc", std::to_string(end.outcome.exit_code)}}});
  }
  auto run = runs_.extract(end.run);
  if (!run) return;
  // What never began has had no effect, unless duet-execd could not begin it: then it has failed.
  const bool refused = status == OpStatus::error || status == OpStatus::not_installed;
  if (!run.mapped().begun && !refused) return;
  run.mapped().about.outcome = end.outcome;
  write(run_event(TraceKind::exec_end, run.mapped().about));
}

void RunTrace::write(TraceEvent event) const {
  event.boot = boot_.get();
  file_.write(boot_now(), event);
}

}  // namespace duet::execd

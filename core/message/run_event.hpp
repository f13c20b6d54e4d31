// SPDX-License-Identifier: Apache-2.0
// A run of an agent in the trace: the same from duet-execd and from the simulator's, so that the same checkers read it.
#pragma once

#include <string>

#include "core/base/format.hpp"
#include "core/message/exec.hpp"
#include "core/trace/trace.hpp"

namespace duet {

/// "epoch.sequence.giver"; empty for what nobody ordered.
inline std::string op_text(const OpId& op) {
  return op.valid() ? formatted("{}.{}.{}", op.epoch, op.sequence, op.giver.get()) : std::string{};
}

/// `kind`: exec_begin or exec_end.
inline TraceEvent run_event(TraceKind kind, const KeptRun& run) {
  TraceEvent event;
  event.kind = kind;
  event.text = {
      {"resource", run.resource}, {"action", std::string{to_string(run.action)}}, {"run", formatted("{}", run.run)}};
  if (run.op.valid()) event.text["op"] = op_text(run.op);
  if (run.interval != Duration{0}) event.text["interval_ms"] = formatted("{}", run.interval / 1ms);
  if (run.outcome) {
    event.text["status"] = std::string{to_string(run.outcome->status)};
    event.text["rc"] = formatted("{}", run.outcome->exit_code);
  }
  return event;
}

}  // namespace duet

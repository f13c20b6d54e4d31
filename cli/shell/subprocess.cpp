// SPDX-License-Identifier: Apache-2.0
// See subprocess.hpp.
#include "cli/shell/subprocess.hpp"

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "platform/process/run.hpp"

namespace duet::cli {

Outcome<ProgramOutput> run_program(const ProgramCall& call) {
  const std::string shown = escape_line(call.command.front(), 200);
  auto ran = run_to_end({.command = call.command,
                         .environment = call.environment,
                         .input = call.input,
                         .limit = call.timeout,
                         .errors = call.with_errors ? StandardError::with_output : StandardError::discarded,
                         .output_max = call.output_limit + 1,
                         .children_survive = true,
                         .has_enough = [&](const std::string& output) { return output.size() > call.output_limit; }});
  if (!ran) return failure({.what = formatted("cannot run {}", shown), .why = ran.error().what});
  if (ran->end.how == Ending::exited) return ProgramOutput{ran->end.number, std::move(ran->output)};
  if (ran->end.how == Ending::dismissed)
    return failure({.what = formatted("{} printed more than {} bytes", shown, call.output_limit)});
  if (ran->end.how == Ending::timed_out)
    return failure({.what = formatted("{} did not finish within {}", shown, format_duration(call.timeout))});
  return failure({.what = formatted("{} {}", shown, ending_text(ran->end))});
}

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// What real nodes have written with --trace, and who watched them from outside, made into one trace for the checkers.
// Their clock is that of the machine that they run on: containers share it; of VMs it is the host's.
#pragma once

#include <istream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/trace/trace.hpp"
#include "tests/checker/checker.hpp"

namespace duet::checker {

struct TimedEvent {
  Duration at{0};
  TraceEvent event;
};
using Trace = std::vector<TimedEvent>;

[[nodiscard]] std::optional<TraceKind> kind_named(std::string_view name);

/// One file. What duetd has traced before it knew its boot belongs to the boot that it learnt then. A last
/// line without its end is left out: it is being written. Error: malformed, with the line.
[[nodiscard]] Result<Trace> read_trace(std::istream& file);

/// All files in the order of time, with the boots that show in them.
[[nodiscard]] Trace merge_traces(const std::vector<Trace>& files);

struct Judgement {
  std::string id;  ///< of the checker
  std::uint64_t evaluations = 0;
  std::vector<Violation> violations;
};
/// By the checkers that find in such a trace all that they judge by.
[[nodiscard]] std::vector<Judgement> judge(const Trace& trace);

}  // namespace duet::checker

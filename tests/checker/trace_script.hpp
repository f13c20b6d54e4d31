// SPDX-License-Identifier: Apache-2.0
// Small traces as text, for the tests of the checkers. One event for each line:
//   SECONDS nN/BOOT[/START] KIND key=value key=value ...      ("--" in place of nN/BOOT: nobody's event)
// In a value "~" stands for a space.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "tests/checker/lab_trace.hpp"

namespace duet::checker {

/// The events themselves.
[[nodiscard]] Trace trace_of(std::string_view script);

/// Ids of the invariants that the trace violates, but for those that judge the whole life of a node (S3e, S6, S20):
/// they want more of it than the few lines of most tests. A line that cannot be read aborts the test.
[[nodiscard]] std::set<std::string> violated_by(std::string_view script);
/// One invariant, any.
[[nodiscard]] bool violates(std::string_view id, std::string_view script);

}  // namespace duet::checker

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

/// The beginning of a script: n1/a is quorate, and has seen n2/b join at 4 s.
inline const std::string both_up = R"(
  0 n1/a boot
  0 n2/b boot
  1 n1/a proc_start process=duetd
  1 n2/b proc_start process=duetd
  2 n1/a view members=1,2 joined=2 ring=3
  2 n1/a view corosync=1,2 quorate=yes
  3 n1/a join member=2 member_boot=b step=hello
  4 n1/a join member=2 member_boot=b step=joined
)";

/// The events themselves.
[[nodiscard]] Trace trace_of(std::string_view script);

/// Ids of the invariants that the trace violates, but for those that judge the whole life of a node (S3e, S6, S20):
/// they want more of it than the few lines of most tests. A line that cannot be read aborts the test.
[[nodiscard]] std::set<std::string> violated_by(std::string_view script);
/// One invariant, any.
[[nodiscard]] bool violates(std::string_view id, std::string_view script);

}  // namespace duet::checker

// SPDX-License-Identifier: Apache-2.0
// --wait: follow the cluster until a change has taken effect, show each step, end at once when it cannot be reached.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/forecast/outlook.hpp"
#include "cli/forecast/standing.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/health/slow_stops.hpp"

namespace duet::cli {

/// Steps under way ("haproxy: stopping on server1"), in the order of the configuration. Pure.
[[nodiscard]] std::vector<std::string> steps_under_way(const ClusterView& view, const Goal& goal);

/// Prints each step once when it begins, and the outlook of a stop once when it turns out to be slow.
class StepPrinter {
 public:
  void print(Shell& shell, const ClusterView& view, const Goal& goal);

 private:
  std::vector<std::string> steps_;
  std::vector<SlowStop> slow_;
};

/// Waits at most `limit`. Exit ok, failed (unreachable; the reason is printed) or timeout.
[[nodiscard]] Outcome<Exit> wait_for(Shell& shell, const Goal& goal, Duration limit);

/// The error that wait_for() would end with, if the forecast shows that.
[[nodiscard]] Outcome<void> check_reachable(const Outlook& outlook, const Goal& goal);

/// The time limit of `--wait[=N]`; 60 min without N. 64 if N is no time.
[[nodiscard]] Outcome<Duration> wait_limit(const Invocation& call);

}  // namespace duet::cli

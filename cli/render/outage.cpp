// SPDX-License-Identifier: Apache-2.0
// See outage.hpp.
#include "cli/render/outage.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "core/base/format.hpp"
#include "core/message/ipc_compat.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t times_used = 5;

/// Median of how long the newest ones took, in milliseconds.
std::optional<std::int64_t> usual_time(const OutageStep& step, const std::vector<ClusterEvent>& events) {
  std::vector<std::int64_t> times;
  for (auto event = events.rbegin(); event != events.rend() && times.size() < times_used; ++event) {
    const bool same =
        event->subject == step.resource && step_of(*event) == (step.start ? EventStep::started : EventStep::stopped);
    if (same) times.push_back(event->took_ms);
  }
  if (times.empty()) return std::nullopt;
  std::sort(times.begin(), times.end());
  return times[times.size() / 2];
}

/// What is stopped and started again; what only ends, or is new, has no outage.
std::set<ObjectId> interrupted(const std::vector<OutageStep>& steps) {
  std::set<ObjectId> stopped;
  std::set<ObjectId> both;
  for (const OutageStep& step : steps) {
    if (!step.start) {
      stopped.insert(step.resource);
    } else if (stopped.contains(step.resource)) {
      both.insert(step.resource);
    }
  }
  return both;
}

}  // namespace

std::string expected_outage(const std::vector<OutageStep>& steps, const std::vector<ClusterEvent>& events) {
  const std::set<ObjectId> away = interrupted(steps);
  std::int64_t total_ms = 0;
  bool any = false;
  std::string unknown;
  for (const OutageStep& step : steps) {
    if (!away.contains(step.resource)) continue;
    const auto time = usual_time(step, events);
    if (time) {
      any = true;
      total_ms += *time;
    } else if (unknown.empty()) {
      unknown = formatted("; the {} of {} has not been timed yet", step.start ? "start" : "stop", step.resource);
    }
  }
  if (!any) return {};
  return formatted("Expected outage {} {:.1f} s (median of the last {} times{}).\n",
                   unknown.empty() ? "about" : "above", static_cast<double>(total_ms) / 1000, times_used, unknown);
}

}  // namespace duet::cli

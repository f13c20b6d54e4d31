// SPDX-License-Identifier: Apache-2.0
// See off_time.hpp.
#include "core/fencing/off_time.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace duet {

namespace {

std::optional<Duration> longest_off_run(const ObjectId& device, NodeId target,
                                        const std::vector<ClusterEvent>& events) {
  std::optional<Duration> longest;
  for (const ClusterEvent& event : events) {
    const bool is_off =
        event.facts && event.facts->action == EventAction::power_off && event.facts->result == EventResult::ok;
    if (!is_off || event.subject != device || event.node != target) continue;
    longest = std::max<Duration>(longest.value_or(Duration{0}), event.took_ms * 1ms);
  }
  return longest;
}

}  // namespace

Duration shortest_safe_delay(Duration off_time) {
  return std::max<Duration>(1s, std::chrono::ceil<std::chrono::seconds>(2 * off_time));
}

std::optional<Duration> off_time(const DeviceStep& step, const FenceAgents& agents, Duration run) {
  const FenceAgent* agent = find_agent(agents, step.agent);
  if (step.resets || step.heuristic || (agent != nullptr && !agent->offers("status"))) return std::nullopt;
  return std::max(run - step.agent_delay, Duration{0});
}

std::string LevelOffTime::text() const {
  return fmt::format("{} has needed up to {:.1f} s to power {} off", devices,
                     std::chrono::duration<double>{took}.count(), target);
}

std::optional<LevelOffTime> slowest_level(const ClusterConfig& config, const FenceAgents& agents,
                                          const std::vector<ClusterEvent>& events) {
  std::optional<LevelOffTime> slowest;
  for (const Node& target : config.nodes) {
    for (const DeviceLevel& level : device_levels(config, target, {}, {}, agents)) {
      LevelOffTime sum{"", target.name};
      for (const DeviceStep& step : level.steps) {
        const auto run = longest_off_run(step.device, target.id, events);
        const auto took = run ? off_time(step, agents, *run) : std::nullopt;
        if (!took) continue;
        sum.devices += (sum.devices.empty() ? "" : ",") + step.device;
        sum.took += *took;
      }
      if (!sum.devices.empty() && (!slowest || sum.took > slowest->took)) slowest = std::move(sum);
    }
  }
  return slowest;
}

}  // namespace duet

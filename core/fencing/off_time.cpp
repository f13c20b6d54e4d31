// SPDX-License-Identifier: Apache-2.0
// See off_time.hpp.
#include "core/fencing/off_time.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/fencing/race.hpp"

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

std::optional<LevelOffTime> slowest_by(const ClusterConfig& config, const FenceAgents& agents, const auto& time_of) {
  std::optional<LevelOffTime> slowest;
  for (const Node& target : config.nodes) {
    for (const DeviceLevel& level : device_levels(config, target, {}, {}, agents)) {
      LevelOffTime sum{"", target.name};
      for (const DeviceStep& step : level.steps) {
        const std::optional<Duration> took = time_of(step, target.id);
        if (!took) continue;
        sum.devices += (sum.devices.empty() ? "" : ",") + step.device;
        sum.took += *took;
      }
      if (!sum.devices.empty() && (!slowest || sum.took > slowest->took)) slowest = std::move(sum);
    }
  }
  return slowest;
}

}  // namespace

Duration shortest_safe_delay(Duration off_time) {
  return std::max<Duration>(1s, std::chrono::ceil<std::chrono::seconds>(2 * off_time));
}

std::optional<Duration> off_time(const DeviceStep& step, const FenceAgents& agents, Duration run) {
  const FenceAgent* agent = find_agent(agents, step.agent);
  if (step.resets || step.agent == sbd_agent) return std::nullopt;
  if (step.heuristic || (agent != nullptr && !agent->offers("status"))) return std::nullopt;
  return std::max(run - step.agent_delay, Duration{0});
}

std::uint64_t timed_outlet(const DeviceStep& step) {
  QuickDigest digest;
  digest.add(outlet_digest(step));
  digest.add(step.off_action);
  return digest.value();
}

std::string LevelOffTime::text() const {
  return formatted("{} has needed up to {:.1f} s to power {} off", devices, std::chrono::duration<double>{took}.count(),
                   target);
}

std::optional<LevelOffTime> slowest_level(const ClusterConfig& config, const FenceAgents& agents,
                                          const std::vector<ClusterEvent>& events) {
  return slowest_by(config, agents, [&](const DeviceStep& step, NodeId target) {
    const auto run = longest_off_run(step.device, target, events);
    return run ? off_time(step, agents, *run) : std::nullopt;
  });
}

std::optional<LevelOffTime> slowest_level(const ClusterConfig& config, const OutletTimes& times) {
  if (times.empty()) return std::nullopt;
  return slowest_by(config, {}, [&](const DeviceStep& step, NodeId /*target*/) {
    const auto found = times.find(timed_outlet(step));
    return found == times.end() ? std::nullopt : std::optional{found->second};
  });
}

Duration delay_to_learn(const std::optional<LevelOffTime>& slowest) {
  const Duration safe = slowest ? shortest_safe_delay(slowest->took) : Duration{0};
  return safe > limits::fence_delay_default ? std::min(safe, learnt_delay_max) : Duration{0};
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// How long the devices have needed to power a node off, and which fencing delay keeps the nodes apart with them (S5).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/message/ipc.hpp"

namespace duet {

/// Twice that time, in whole seconds. The other half is for an order that begins late in its slot.
[[nodiscard]] Duration shortest_safe_delay(Duration off_time);

/// The part of an agent's run in which the machine may still have had power; the slots allow for the agent's own delay.
/// Empty where the run says nothing about that: a reset, or an agent that only waits, such as fence_kdump.
[[nodiscard]] std::optional<Duration> off_time(const DeviceStep& step, const FenceAgents& agents, Duration run);

/// Identifies the outlet and the way in which it is switched off, so that a time ends with a change of the device.
[[nodiscard]] std::uint64_t timed_outlet(const DeviceStep& step);
using OutletTimes = std::map<std::uint64_t, Duration>;

struct LevelOffTime {
  std::string devices;  ///< separated by commas
  std::string target;
  Duration took{0};

  /// "ipmi1 has needed up to 2.4 s to power server1 off"
  [[nodiscard]] std::string text() const;
};

/// The level with the longest time, from the longest power-off of each of its devices among the `events`.
[[nodiscard]] std::optional<LevelOffTime> slowest_level(const ClusterConfig& config, const FenceAgents& agents,
                                                        const std::vector<ClusterEvent>& events);
/// The same from the times of the outlets. It depends on no agent's metadata, so both nodes get the same result.
[[nodiscard]] std::optional<LevelOffTime> slowest_level(const ClusterConfig& config, const OutletTimes& times);

/// The delay that Duet chooses for that level; 0 if the default is enough.
[[nodiscard]] Duration delay_to_learn(const std::optional<LevelOffTime>& slowest);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// A resource that keeps failing right after its start: how long its next start waits, and when it should move.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/model/state/state.hpp"

namespace duet {

/// The number of consecutive quick failures at which restarts are delayed and the status warns. Two are tolerated,
/// because an administrator may kill a service to watch it recover.
inline constexpr std::uint32_t quick_failures_to_delay = 3;
/// The number of consecutive quick failures at which the resource moves, if it can run on the other node and has no
/// migration-threshold. One start after which its service check never passes has the same effect.
inline constexpr std::uint32_t quick_failures_to_move = 5;

[[nodiscard]] inline bool is_crash_looping(const ResourceOnNode& place) {
  return place.quick_failures >= quick_failures_to_delay;
}

/// The delay from the last failure to the next start on that node: 1, 2, 4, 8, 16, then 30 s.
[[nodiscard]] inline Duration restart_delay(const ResourceOnNode& place) {
  if (!is_crash_looping(place)) return Duration{0};
  const std::uint32_t doublings = std::min(place.quick_failures - quick_failures_to_delay, 5U);
  return std::min<Duration>(1s * (1U << doublings), 30s);
}

}  // namespace duet

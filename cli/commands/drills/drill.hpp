// SPDX-License-Identifier: Apache-2.0
// Drills as people and programs read them.
#pragma once

#include <string>
#include <vector>

#include "cli/commands/drills/drill_watch.hpp"

namespace duet::cli {

/// "  3.412 s  server4: VIP started": one line of the timeline.
[[nodiscard]] std::string drill_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms);
/// A line for the node and each resource that was away: when, from the fault until the pair was whole, and how long.
[[nodiscard]] std::string drill_picture(const DrillReport& report);
/// "PASS  service back after 0.102 s; ...", or FAIL with a line for each complaint.
[[nodiscard]] std::string verdict_text(const DrillReport& report);

/// Schema duet.drills/1. `drills`: texts that this function has made, to be put together.
[[nodiscard]] std::string drills_json(const std::vector<std::string>& drills);
[[nodiscard]] std::string drills_json(const std::vector<DrillReport>& reports, const ClusterConfig& config);
/// The methods, and a line for each drill that was kept.
[[nodiscard]] std::string drills_text(const std::vector<std::string>& drills);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Events, incidents and moves as parts of a JSON answer.
#pragma once

#include <nlohmann/json.hpp>

#include "status/incidents.hpp"

namespace duet::cli {

[[nodiscard]] nlohmann::ordered_json event_json(const ClusterEvent& event, const ClusterConfig& config);
/// Without the numbers of its steps.
[[nodiscard]] nlohmann::ordered_json incident_json(const Incident& incident, const ClusterConfig& config);
[[nodiscard]] nlohmann::ordered_json moves_json(const std::vector<MoveRecord>& moves);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Events and moves as parts of a JSON answer.
#pragma once

#include <nlohmann/json.hpp>

#include "core/message/ipc.hpp"

namespace duet::cli {

[[nodiscard]] nlohmann::ordered_json event_json(const ClusterEvent& event, const ClusterConfig& config);
[[nodiscard]] nlohmann::ordered_json moves_json(const std::vector<MoveRecord>& moves);

}  // namespace duet::cli

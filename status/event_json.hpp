// SPDX-License-Identifier: Apache-2.0
// One event as part of a JSON answer.
#pragma once

#include <nlohmann/json.hpp>

#include "core/message/ipc.hpp"

namespace duet::cli {

[[nodiscard]] nlohmann::ordered_json event_json(const ClusterEvent& event, const ClusterConfig& config);

}  // namespace duet::cli

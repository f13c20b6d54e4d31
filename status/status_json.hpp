// SPDX-License-Identifier: Apache-2.0
// The status as JSON, schema duet.status/1 (docs/schema/status.json), and one object of it.
#pragma once

#include <string>

#include "status/status_text.hpp"

namespace duet::cli {

[[nodiscard]] std::string status_json(const StatusModel& model, const StatusOptions& options);

/// One node, resource, group or fence device of it with its last events: schema duet.object/1.
[[nodiscard]] std::string object_json(const StatusModel& model, const std::string& id,
                                      const std::vector<ClusterEvent>& events, const ClusterConfig& config);

}  // namespace duet::cli

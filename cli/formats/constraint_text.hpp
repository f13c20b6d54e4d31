// SPDX-License-Identifier: Apache-2.0
// Constraints as pcs lists them. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet::cli {

/// `full` adds the ids.
[[nodiscard]] std::string location_text(const ClusterConfig& config, bool full);
[[nodiscard]] std::string order_text(const ClusterConfig& config, bool full);
[[nodiscard]] std::string colocation_text(const ClusterConfig& config, bool full);

/// Schema duet.constraints/1: a flat list, each with id and type.
[[nodiscard]] std::string constraints_json(const ClusterConfig& config);
/// Schema duet.relations/1: the group of a resource, or the members of a group, and the constraints that name it.
[[nodiscard]] std::string relations_json(const ClusterConfig& config, const ObjectId& id);

/// Ids of all constraints.
[[nodiscard]] std::vector<std::string> constraint_ids(const ClusterConfig& config);
/// What is left of a configuration when only the constraints that name this resource or group are of interest.
[[nodiscard]] ClusterConfig constraints_of(ClusterConfig config, const ObjectId& id);

}  // namespace duet::cli

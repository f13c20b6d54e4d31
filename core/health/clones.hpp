// SPDX-License-Identifier: Apache-2.0
// Clones in the status: their instances and their health.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/health/status_model.hpp"

namespace duet {

/// One entry for each node, or a single one if the clone has a single instance.
[[nodiscard]] std::vector<GroupStatus> clone_status(const ClusterView& view, const Plan& plan, const Clone& clone);

/// The entries from `first` on that belong together: all instances of a clone, or one group or resource.
[[nodiscard]] std::span<const GroupStatus> entries_at(const StatusModel& model, std::size_t first);

/// DOWN if no instance runs, or none is promoted (UNKNOWN if a lost node may have one); WARNING if one that could run
/// does not.
[[nodiscard]] std::vector<Finding> clone_health(const ClusterView& view, const Plan& plan,
                                                std::span<const GroupStatus> instances);

[[nodiscard]] std::vector<NodeId> promoted_nodes(const ClusterView& view, const ObjectId& primitive);

}  // namespace duet

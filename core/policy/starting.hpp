// SPDX-License-Identifier: Apache-2.0
// What stands between a resource and its start on a node, orders apart: S1, S10, S18, quorum, a fork, its own stop.
#pragma once

#include <optional>
#include <vector>

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// The last part of assess(): fills Copy::start_blockers and Copy::claim.
void find_start_blockers(Assessment& facts, std::size_t resource);

/// Empty: the start may begin as far as other nodes and the cluster as a whole are concerned. With `leaving` a copy
/// that is active on that node is not counted: the question is then whether it could start here once it has been
/// stopped there.
[[nodiscard]] std::vector<Why> start_obstacles(const Assessment& facts, std::size_t resource, std::size_t node,
                                               std::optional<std::size_t> leaving = std::nullopt);

/// `after` lacks it, or has its name for another agent: by that configuration nobody could stop it.
[[nodiscard]] bool is_deleted_by(const ClusterConfig& after, const Primitive& primitive);
/// By the change that is prepared.
[[nodiscard]] bool is_being_deleted(const ClusterState& state, const Primitive& primitive);
/// That change removes its clone, which is accepted only while at most one instance runs, or none of a promotable one.
[[nodiscard]] bool is_being_uncloned(const ClusterState& state, const ClusterConfig& config, const ObjectId& id);

/// Why nobody else may start what this node, which is not joined, may run.
[[nodiscard]] Why may_run_why(const NodeInfo& node);

}  // namespace duet::policy

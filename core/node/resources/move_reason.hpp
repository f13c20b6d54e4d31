// SPDX-License-Identifier: Apache-2.0
// Finds in a plan why a resource leaves a node.
#pragma once

#include "core/message/ipc.hpp"
#include "core/model/plan.hpp"

namespace duet::node {

/// Where the plan wants the resource; for a promotable clone, its promoted role. Null for a resource that does not
/// move, because it has an instance for each node.
[[nodiscard]] const PlacementDecision* destination_in(const Plan& plan, const ObjectId& resource);

/// A resource that only follows another gets that one's reason. `trigger` is the event that has just changed the
/// plan, or null.
[[nodiscard]] MoveReason reason_to_leave(const ClusterConfig& config, const ClusterState& state, const Plan& plan,
                                         const ObjectId& resource, NodeId from, const ClusterEvent* trigger);

/// The cause of a stop that no failure and no move explains. `why`: the policy's reason.
[[nodiscard]] MoveReason reason_to_stop(const std::string& why, const NodeState& node, const ClusterEvent* trigger);

}  // namespace duet::node

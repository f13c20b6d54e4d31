// SPDX-License-Identifier: Apache-2.0
// Finds in a plan why a resource leaves a node.
#pragma once

#include "core/message/ipc.hpp"
#include "core/message/stream.hpp"
#include "core/model/plan.hpp"

namespace duet::node {

/// Where the plan wants the resource; for a promotable clone, its promoted role. Null for a resource that does not
/// move, because it has an instance for each node.
[[nodiscard]] const PlacementDecision* destination_in(const Plan& plan, const ObjectId& resource);

/// A resource that only follows another gets that one's reason. `trigger` is the event that has just changed the
/// plan, or null.
[[nodiscard]] MoveReason reason_to_leave(const ClusterConfig& config, const ClusterState& state, const Plan& plan,
                                         const ObjectId& resource, NodeId from, const ClusterEvent* trigger);

/// The cause of a stop after which the resource starts nowhere else. `why`: the policy's reason for that operation.
[[nodiscard]] MoveReason reason_to_stop(const ClusterConfig& config, const ClusterState& state, const Plan& plan,
                                        const Order& order, const Why& why, const ClusterEvent* trigger);

/// Likewise without a plan: for the stop of a clone that the service needs, or one that 0.6.0 has ordered.
[[nodiscard]] MoveReason reason_of_pending(const ClusterConfig& config, const ClusterState& state, NodeId node,
                                           const Sentence& why, const ClusterEvent* trigger);

/// For a resource that is down on the node although no order has stopped it, if no recent event says why.
[[nodiscard]] MoveReason reason_of_failure(const ClusterConfig& config, const ClusterState& state,
                                           const ObjectId& resource, NodeId node);

/// Whether the event tells of a failed operation.
[[nodiscard]] bool is_failure(const ClusterEvent& event);

/// `kind` with the text of the event, in which the words of others are a quotation.
[[nodiscard]] CauseFact fact_of_event(CauseFact::Kind kind, const ClusterConfig& config, const ClusterEvent& event);

}  // namespace duet::node

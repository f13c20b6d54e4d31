// SPDX-License-Identifier: Apache-2.0
// The recovery of a hung server. Nobody has configured it, and the hang is inferred, so it never has a node fenced.
//
// duet-execd fails the monitor with OpOutcome::of_hang. Until the server runs again, each failed operation of a
// resource that is tied to it gets that mark too. The mark stays in the failure's record, and so outlasts the recovery.
#pragma once

#include "core/model/state/state.hpp"

namespace duet {

/// Whether duet-execd on `node` may fail the resource's monitor for a hang.
[[nodiscard]] bool restarts_if_hung(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive,
                                    NodeId node);

/// Whether a recovery is under way that may have caused an operation of the resource on `node`.
[[nodiscard]] bool is_in_hang_recovery(const ClusterConfig& config, const ClusterState& state, const ObjectId& id,
                                       NodeId node);

/// The resource was found running on `node`.
void end_hang_recovery(ResourceState& resource, NodeId node);

}  // namespace duet

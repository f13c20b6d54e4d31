// SPDX-License-Identifier: Apache-2.0
// The operations that a CIB records for a node, as results for the policy.
#pragma once

#include "cli/formats/cib/xml_tree.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Applies the results in <node_state> and the fail counts among the node's `attributes` to the view's state. Returns
/// the resources that are active there and not configured.
[[nodiscard]] std::vector<ObjectId> replay_history(ClusterView& view, const Node& node, const XmlElement& node_state,
                                                   const Attributes& attributes);

/// A migration that has failed or is not complete may have left the resource active on its target.
void mark_migration_targets(ClusterView& view, const XmlElement& status);

/// Forgets where resources ran earlier. Pacemaker does not prefer the node where a resource was stopped or demoted, and
/// the histories of two nodes have no common order that would show which node was last.
void forget_past_places(ClusterState& state);

}  // namespace duet::cli

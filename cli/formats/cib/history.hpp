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

/// Pacemaker does not draw a resource back to where it was stopped or demoted, and the history of two nodes has no
/// common order that would tell where that was last.
void forget_past_places(ClusterState& state);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// What the programs that agents call have in common with the command line.
#pragma once

#include <string>
#include <string_view>

#include "core/model/state.hpp"

namespace duet {

/// Of the names under which a node's or a resource's utilization is kept.
inline constexpr std::string_view utilization_prefix = "utilization.";

/// Agents ignore exit codes, so the last call that was refused to a resource's agent is kept for the health.
[[nodiscard]] inline AttributeKey refused_call_key(const ObjectId& resource, NodeId node) {
  return {AttributeKind::hidden, node, "#refused-" + resource};
}

/// As agents are told: a node whose duetd restarts is still a member.
[[nodiscard]] inline bool is_in_partition(const ClusterState& state, NodeId self, NodeId id) {
  const NodeState& node = state.node(id);
  return id == self || node.membership != Membership::absent || (node.in_corosync && !node.unclean && !node.evidence);
}

}  // namespace duet

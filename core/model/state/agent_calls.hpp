// SPDX-License-Identifier: Apache-2.0
// Definitions shared by the command line and the Pacemaker-compatible tools that agents call.
#pragma once

#include <string>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet {

/// Prefix of the attribute names that store the utilization of a node or resource.
inline constexpr std::string_view utilization_prefix = "utilization.";

/// Agents ignore exit codes, so an agent's last refused call is stored under this key for the health report.
[[nodiscard]] inline AttributeKey refused_call_key(const ObjectId& resource, NodeId node) {
  return {AttributeKind::hidden, node, "#refused-" + resource};
}

/// Membership as reported to agents: a node whose duetd restarts is still a member.
[[nodiscard]] inline bool is_in_partition(const ClusterState& state, NodeId self, NodeId id) {
  const NodeState& node = state.node(id);
  return id == self || node.membership != Membership::absent || (node.in_corosync && !node.unclean && !node.evidence);
}

}  // namespace duet

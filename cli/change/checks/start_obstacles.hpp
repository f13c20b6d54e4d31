// SPDX-License-Identifier: Apache-2.0
// Asks the nodes and the agent, before a commit, whether the resources could start with the changed configuration.
#pragma once

#include "cli/change/guard/guard.hpp"
#include "cli/forecast/outlook.hpp"

namespace duet::cli {

struct StartObstacles {
  Obstacles found;
  std::vector<std::string> unexamined;  ///< names of the members that did not answer
};

/// The primitives that start after one that does not run on the node yet, and that may provide what they need.
[[nodiscard]] std::set<ObjectId> awaiting_providers(const ClusterView& view, const ClusterConfig& after, NodeId node);

/// Examines the interfaces, units, programs and devices of those primitives of `after`, on all members. What a
/// provider may still bring is left out.
[[nodiscard]] StartObstacles start_obstacles(Shell& shell, const Invocation& call, const ClusterView& view,
                                             const ClusterConfig& after, const std::set<ObjectId>& ids);

/// Runs the OCF agent's validate-all on this node, and returns its complaint. Empty if it has none or cannot be asked.
[[nodiscard]] std::string agent_complaint(Shell& shell, const ClusterConfig& config, const Primitive& primitive);

}  // namespace duet::cli

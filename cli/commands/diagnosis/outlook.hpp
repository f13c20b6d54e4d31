// SPDX-License-Identifier: Apache-2.0
// What the policy of duetd would do from a state on: for `simulate` and `resource relocate`.
#pragma once

#include <set>
#include <string>

#include "cli/formats/simulation.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Name of the node where it runs, in whatever health; empty: on none that is here.
[[nodiscard]] std::string place_name(const ClusterConfig& config, const ClusterState& state, const ObjectId& id);

/// Lets the policy go on from `state` until nothing is left to do, and adds the steps, the places of all resources and
/// what still waits then. Nodes that are `not_fenced` stay as they are, whoever demands their fencing.
void add_outlook(const ClusterView& view, const ClusterConfig& config, const ClusterState& state,
                 const std::set<NodeId>& not_fenced, Simulation& simulation);

}  // namespace duet::cli

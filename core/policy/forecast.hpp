// SPDX-License-Identifier: Apache-2.0
// What the policy would do until the cluster is at rest: for `--dry-run`, `duet simulate` and tests.
#pragma once

#include <cstddef>
#include <set>
#include <utility>
#include <vector>

#include "core/model/plan.hpp"

namespace duet {

struct Forecast {
  std::vector<std::vector<PlannedOp>> rounds;  ///< what begins together; ends before the next round begins
  std::vector<FenceDemand> fences;             ///< nodes that would be fenced on the way
  ClusterState end;
  bool settled = false;  ///< false: did not come to rest within the limit of rounds
};

using ResourceAt = std::pair<ObjectId, NodeId>;

/// Starts from a copy of the state; what is pending there ends with success first. Probes find what the state already
/// believes (stopped if it believes nothing). Fencings that resources demand succeed, but for nodes that are
/// `not_fenced`: those stay as they are. A start or reload at one of `failing` fails.
[[nodiscard]] Forecast forecast(const PolicyInput& input, std::size_t max_rounds = 200,
                                const std::set<NodeId>& not_fenced = {}, const std::set<ResourceAt>& failing = {});

/// The state as if the node were lost now. True: it is known to be off at once, because a device that has proven itself
/// covers it, or because fencing is switched off. False: nobody can tell, and what it may run is taken over by nobody.
[[nodiscard]] bool lose_node(const ClusterConfig& config, ClusterState& state, NodeId node);

/// As lose_node(), but also true for a stateless pair, which needs no evidence. Its services are then free to move.
[[nodiscard]] bool survives_loss(const ClusterConfig& config, ClusterState& state, NodeId node);

/// The survivor's readiness fault that keeps these resources from starting without evidence; null if it has none.
[[nodiscard]] const ServiceNote* takeover_fault(const ClusterState& state, const std::vector<ObjectId>& members,
                                                NodeId lost);

/// After lose_node() has returned false: as if nobody answered for the addresses of stateless services (S26). Returns
/// the services that may then leave the lost node.
std::vector<ObjectId> suppose_silence(const ClusterConfig& config, ClusterState& state, NodeId lost);

/// The state as if a monitor had just found the resource dead on this node.
void kill_resource(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId node);

}  // namespace duet

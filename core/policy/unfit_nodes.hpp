// SPDX-License-Identifier: Apache-2.0
// What the fitness of the nodes means for placement.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// Whether the node has reported its resources but cannot complete its join. Such a node runs stops, but no starts.
[[nodiscard]] bool is_stuck(const NodeInfo& node);
/// Whether the node has done its part of its join, which the other node cannot store. No recovery waits for such a
/// join.
[[nodiscard]] bool awaits_peers_disk(const Picture& picture, const NodeInfo& node);
/// Whether the other node is online and fit, and no ban or colocation keeps the resource's group off that node.
[[nodiscard]] bool has_taker(const Picture& picture, std::size_t resource, std::size_t from);
/// Why the resource is not to be placed on that node; null if its fitness is no obstacle.
[[nodiscard]] const Impairment* unfitness(const Assessment& facts, std::size_t resource, std::size_t node);
/// Whether the other node could run every resource that may run on `node`, so that a fencing causes no lasting outage.
[[nodiscard]] bool can_be_replaced(const PolicyInput& input, NodeId node);

}  // namespace duet::policy

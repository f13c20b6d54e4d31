// SPDX-License-Identifier: Apache-2.0
// What the fitness of the nodes means for placement.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// It has reported its resources, but cannot complete its join. It is given stops, and no starts.
[[nodiscard]] bool is_stuck(const NodeInfo& node);
/// The other node is online and fit, and neither a ban nor a colocation keeps the resource's group from it.
[[nodiscard]] bool has_taker(const Picture& picture, std::size_t resource, std::size_t from);
/// Why the resource is not to be placed on that node; null if its fitness is no obstacle.
[[nodiscard]] const Impairment* unfitness(const Assessment& facts, std::size_t resource, std::size_t node);
/// Fencing the node would stop no service for good: the other node could run all that may run there.
[[nodiscard]] bool can_be_replaced(const PolicyInput& input, NodeId node);

}  // namespace duet::policy

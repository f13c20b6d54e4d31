// SPDX-License-Identifier: Apache-2.0
// Which of two nodes that lose each other fences first (S5).
#pragma once

#include "core/model/plan.hpp"

namespace duet {

struct Favoured {
  NodeId node;
  Why why;
};

/// The node with the higher sum of priorities of what runs there, where a resource without one counts 1 and a promoted
/// instance 1 more; of equals the lower id. From the last common state, so that both nodes come to the same answer and
/// exactly one is favoured.
[[nodiscard]] Favoured favoured(const ClusterConfig& config, const ClusterState& state, NodeId one, NodeId other);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See favoured.hpp.
#include "core/policy/favoured.hpp"

#include <algorithm>

#include "core/base/format.hpp"

namespace duet {

namespace {

std::int64_t weight(const ClusterConfig& config, const ClusterState& state, NodeId node) {
  std::int64_t sum = 0;
  for (const Primitive& primitive : config.primitives) {
    const ResourceOnNode* on = state.find(primitive.id, node);
    if (on == nullptr || on->activity != Activity::running) continue;
    const auto priority = resource_options(config, primitive).priority;
    sum += priority == 0 ? 1 : priority;
    if (on->promotion == Promotion::promoted) ++sum;
  }
  return sum;
}

}  // namespace

Favoured favoured(const ClusterConfig& config, const ClusterState& state, NodeId one, NodeId other) {
  const auto first = weight(config, state, one);
  const auto second = weight(config, state, other);
  if (first == second) {
    const NodeId node = std::min(one, other);
    return {node, {Reason::lowest_id, formatted("the nodes are equal; {} has the lower id", config.node_name(node))}};
  }
  const NodeId node = first > second ? one : other;
  return {node, {Reason::priority, formatted("the resources on {} have the higher priority", config.node_name(node))}};
}

}  // namespace duet

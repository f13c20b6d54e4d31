// SPDX-License-Identifier: Apache-2.0
// See move.hpp.
#include "core/model/state/move.hpp"

#include <algorithm>

#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/options.hpp"

namespace duet {

bool is_in_place(const ClusterConfig& config, const ClusterState& state, const ObjectId& id, NodeId node) {
  const ResourceOnNode* on = state.find(id, node);
  return on != nullptr && on->activity == Activity::running &&
         (on->promotion == Promotion::promoted || !is_promotable(config, id));
}

bool holds_moved_role(const ResourceState& resource, NodeId node) {
  return resource.preferred == node && resource.on.contains(node) &&
         resource.on.at(node).promotion == Promotion::promoted;
}

void begin_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target) {
  const auto is_disabled = [&](const ObjectId& member) {
    const Primitive* primitive = config.primitive(member);
    return primitive != nullptr && resource_options(config, *primitive).stopped;
  };
  for (const ObjectId& tied : moving_together(config, id)) {
    const bool elsewhere = std::ranges::any_of(
        config.nodes, [&](const Node& node) { return node.id != target && is_in_place(config, state, tied, node.id); });
    state.resources[tied].preferred = elsewhere && !is_disabled(tied) ? std::optional{target} : std::nullopt;
  }
  const auto members = primitives_of(config, id);
  for (const ObjectId& member : members) {
    // A preference for the node where the member already runs would move it back after a failover.
    const bool there = is_in_place(config, state, member, target);
    // A preference for a disabled member of an enabled group would move the group again when the member is enabled.
    const bool idle = is_disabled(member) && !std::ranges::all_of(members, is_disabled);
    state.resources[member].preferred = there || idle ? std::nullopt : std::optional{target};
  }
}

void give_up_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target) {
  const auto forget = [&](const ObjectId& member) {
    const auto resource = state.resources.find(member);
    if (resource != state.resources.end() && resource->second.preferred == target) resource->second.preferred.reset();
  };
  std::ranges::for_each(with_its_group(config, id), forget);
  std::ranges::for_each(moving_together(config, id), forget);
}

}  // namespace duet

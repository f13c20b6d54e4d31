// SPDX-License-Identifier: Apache-2.0
// Such a restart only restores what both nodes had agreed on. It must not rely on anything about the lost node.
#include "core/policy/instance_restart.hpp"

#include <algorithm>

#include "core/model/config/known_agents.hpp"
#include "core/model/config/ties.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

/// Whether the configuration lets the instance run on its home, wherever the resources without a home are. The
/// recursion is as deep as a chain of colocations is long.
bool always_fits_its_home(const Picture& picture, const Resource& instance) {
  if (!instance.home) return false;
  const auto is_no_obstacle = [&](std::size_t index) {
    const ColocationEdge& edge = picture.colocations[index];
    if (edge.score.is_infinity()) return always_fits_its_home(picture, picture.resources[edge.with]);
    return !edge.score.is_minus_infinity();
  };
  return std::ranges::all_of(picture.units[instance.unit].members, [&](std::size_t member) {
    const Resource& one = picture.resources[member];
    return !is_excluded_from(picture, one, *instance.home) && std::ranges::all_of(one.colocations, is_no_obstacle);
  });
}

bool is_tied_to_shared_data(const ClusterConfig& config, const ObjectId& id) {
  return std::ranges::any_of(related_primitives(config, {id}), [&](const ObjectId& one) {
    return is_promotable(config, one) || handles_storage(config.primitive(one)->agent);
  });
}

}  // namespace

bool restarts_beside_lost_node(const Picture& picture, const Resource& instance, std::size_t lost) {
  const ClusterConfig& config = picture.input.config;
  if (!instance.actual->on.at(picture.nodes[lost].id).sibling_ran) return false;
  // Such an agent may rely on the fencing, or acts on lists of instances that cannot be known now.
  const AgentRef& agent = instance.primitive->agent;
  if ((agent.standard == "ocf" && agent_kind(agent) == AgentKind::other) || is_notified(config, *instance.primitive))
    return false;
  if (is_tied_to_shared_data(config, instance.id())) return false;
  return std::ranges::all_of(picture.resources, [&](const Resource& one) {
    return one.primitive != instance.primitive || always_fits_its_home(picture, one);
  });
}

}  // namespace duet::policy

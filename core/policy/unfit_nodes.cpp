// SPDX-License-Identifier: Apache-2.0
// See unfit_nodes.hpp.
#include "core/policy/unfit_nodes.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

namespace {

const Impairment* inability_to_start(const Resource& resource, const NodeInfo& node) {
  const Fitness& fitness = node.state->fitness;
  if (fitness.impairments.empty() || mutant::active("PM29")) return nullptr;
  for (const Ability ability : {Ability::use_sbd, Ability::execute, Ability::start, Ability::unfence}) {
    if (fitness.lacks(ability)) return fitness.lack_of(ability);
  }
  return resource.primitive->agent.may_be_unit() ? fitness.lack_of(Ability::reach_systemd) : nullptr;
}

bool takes_resources(const NodeInfo& node) {
  return node.joined && !node.options.standby && !node.maintenance && !node.state->leaving;
}

/// The recursion is as deep as a chain of colocations is long. `asked` marks the units already visited.
bool could_start_on(const Picture& picture, std::size_t unit, std::size_t n, std::vector<bool>& asked) {
  if (asked[unit]) return true;
  asked[unit] = true;
  for (const std::size_t member : picture.units[unit].members) {
    const Resource& resource = picture.resources[member];
    if (is_banned_from(picture, resource, n) || inability_to_start(resource, picture.nodes[n]) != nullptr) return false;
    for (const std::size_t index : resource.colocations) {
      const ColocationEdge& edge = picture.colocations[index];
      if (!edge.binds(n)) continue;
      const Resource& leader = picture.resources[edge.with];
      if (edge.score.is_minus_infinity() && leader.on[n]->may_run) return false;
      if (edge.score.is_infinity() && !could_start_on(picture, leader.unit, n, asked)) return false;
    }
  }
  return true;
}

}  // namespace

bool is_stuck(const NodeInfo& node) {
  return node.live && !node.joined && node.state->fitness.lacks(Ability::join);
}

bool awaits_peers_disk(const Picture& picture, const NodeInfo& node) {
  const auto cannot_store = [](const NodeInfo& other) {
    return other.joined && other.state->fitness.lacks(Ability::store);
  };
  return node.live && !node.joined && std::ranges::contains(node.state->join_acks, node.id) &&
         std::ranges::any_of(picture.nodes, cannot_store);
}

bool has_taker(const Picture& picture, std::size_t resource, std::size_t from) {
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    if (n == from || !takes_resources(picture.nodes[n])) continue;
    std::vector<bool> asked(picture.units.size());
    return could_start_on(picture, picture.resources[resource].unit, n, asked);
  }
  return false;
}

/// A running resource stays where it is. For a stopped resource without another node, a start that may fail is better
/// than none, unless the node could not be fenced afterwards.
const Impairment* unfitness(const Assessment& facts, std::size_t resource, std::size_t node) {
  const Impairment* lack = inability_to_start(facts.picture.resources[resource], facts.picture.nodes[node]);
  if (lack == nullptr || facts.at(resource, node).is_active()) return nullptr;
  if (lack->ability == Ability::use_sbd) return lack;
  const bool in_vain = lack->ability == Ability::execute && facts.picture.input.state.joined().size() > 1;
  return in_vain || facts.resources[resource].is_active || has_taker(facts.picture, resource, node) ? lack : nullptr;
}

bool can_be_replaced(const PolicyInput& input, NodeId node) {
  if (mutant::active("PM30")) return true;
  const Picture picture{input};
  const auto from = picture.node_index(node);
  const auto can_fence = [&](const NodeInfo& other) {
    const Fitness& fitness = other.state->fitness;
    return other.id != node && takes_resources(other) && !fitness.lacks(Ability::execute) &&
           !fitness.lacks(Ability::fence);
  };
  if (!from || !picture.options.stonith_enabled || std::ranges::none_of(picture.nodes, can_fence)) return false;
  for (std::size_t i = 0; i < picture.resources.size(); ++i) {
    const Resource& resource = picture.resources[i];
    if (resource.home || !resource.on[*from]->may_run) continue;  // the other node has its own instance of a clone
    if (resource.unmanaged || picture.nodes[*from].maintenance || !has_taker(picture, i, *from)) return false;
  }
  return true;
}

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// The stages of a decision. Each reads the results of the earlier ones and changes none of them.
#include "core/policy/plan.hpp"

#include <algorithm>

#include "core/policy/action_graph.hpp"
#include "core/policy/trouble.hpp"

namespace duet {

Plan make_plan(const PolicyInput& input) {
  const policy::Picture picture{input};
  const policy::Assessment facts = policy::assess(picture);
  policy::Placement placed = policy::place_all(facts);
  const std::vector<policy::Need> needs = policy::find_needs(facts, placed);
  Plan plan;
  plan.fences = facts.fences;
  plan.operations = policy::operations_of(picture, policy::build_graph(facts, placed, needs));
  for (std::size_t i = 0; i < placed.size(); ++i) {
    const ObjectId& id = picture.resources[i].id();
    PlacementDecision& decision = plan.placement[id];
    if (placed[i].node) decision.node = picture.nodes[*placed[i].node].id;
    decision.why = std::move(placed[i].why);
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      decision.verdicts.emplace(picture.nodes[n].id, std::move(placed[i].verdicts[n]));
    }
    if (const auto& blocked = facts.resources[i].blocked) plan.blocked.emplace(id, *blocked);
  }
  return plan;
}

std::vector<FenceDemand> fence_demands(const PolicyInput& input) {
  const auto has_failed = [](const auto& place) { return place.second.stop_failed || !place.second.failures.empty(); };
  const auto anywhere = [&](const auto& resource) { return std::ranges::any_of(resource.second.on, has_failed); };
  if (std::ranges::none_of(input.state.resources, anywhere)) return {};
  const policy::Picture picture{input};
  return policy::assess(picture).fences;
}

std::vector<ObjectId> causes_of_fencing(const PolicyInput& input, NodeId node) {
  const policy::Picture picture{input};
  const policy::Assessment facts = policy::assess(picture);
  const auto n = picture.node_index(node);
  std::vector<ObjectId> causes;
  for (std::size_t i = 0; n && i < picture.resources.size(); ++i) {
    if (policy::calls_for_fencing(facts, i, *n)) causes.push_back(picture.resources[i].id());
  }
  return causes;
}

}  // namespace duet

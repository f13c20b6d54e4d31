// SPDX-License-Identifier: Apache-2.0
// The stages of a decision. Each reads the results of the earlier ones and changes none of them.
#include "core/policy/plan.hpp"

#include <algorithm>

#include "core/policy/action_graph.hpp"
#include "core/policy/address_runs.hpp"
#include "core/policy/dlm_demand.hpp"
#include "core/policy/edges.hpp"
#include "core/policy/phases.hpp"
#include "core/policy/trouble.hpp"

namespace duet {

namespace {

void add_decision(const policy::Picture& picture, const policy::Resource& resource, policy::Placed placed,
                  PlacementDecision& decision) {
  for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
    if (resource.may_be_on(n)) decision.verdicts.emplace(picture.nodes[n].id, std::move(placed.verdicts[n]));
  }
  if (resource.home) {
    decision.instances.emplace(picture.nodes[*resource.home].id, placed.why);
    if (placed.node) decision.nodes.push_back(picture.nodes[*placed.node].id);
    if (decision.node || (!placed.node && resource.home != 0)) return;
  }
  if (placed.node) decision.node = picture.nodes[*placed.node].id;
  decision.why = std::move(placed.why);
  decision.failback_delay = placed.failback_delay;
}

}  // namespace

Plan make_plan(const PolicyInput& input) {
  const policy::Picture picture{input};
  const policy::Assessment facts = policy::assess(picture);
  policy::Placement placed = policy::place_all(facts);
  const std::vector<policy::Need> needs = policy::find_needs(facts, placed);
  policy::ActionGraph graph = policy::build_graph(facts, placed, needs);
  Plan plan;
  plan.fences = facts.fences;
  plan.ended_changes = policy::add_phases(facts, needs, graph);
  policy::add_serialization(facts, graph);
  policy::release_address_runs(facts, needs, graph);
  plan.operations = policy::operations_of(picture, std::move(graph));
  for (std::size_t i = 0; i < placed.size(); ++i) {
    const policy::Resource& resource = picture.resources[i];
    const ObjectId& id = resource.id();
    add_decision(picture, resource, std::move(placed[i]), (resource.is_role ? plan.promotion : plan.placement)[id]);
    if (const auto& blocked = facts.resources[i].blocked) plan.blocked.emplace(id, *blocked);
  }
  return plan;
}

std::vector<FenceDemand> fence_demands(const PolicyInput& input) {
  const auto has_failed = [](const auto& place) { return place.second.stop_failed || !place.second.failures.empty(); };
  const auto anywhere = [&](const auto& resource) { return std::ranges::any_of(resource.second.on, has_failed); };
  if (std::ranges::none_of(input.state.resources, anywhere) && !policy::dlm_demand(input)) return {};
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

// SPDX-License-Identifier: Apache-2.0
// See outlook.hpp.
#include "cli/commands/diagnosis/outlook.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

/// The members of the cluster on which it is active.
std::vector<std::pair<std::string, bool>> nodes_and_promotion(const ClusterConfig& config, const ClusterState& state,
                                                              const ObjectId& id) {
  std::vector<std::pair<std::string, bool>> found;
  for (const Node& node : config.nodes) {
    const ResourceOnNode* on = state.find(id, node.id);
    const auto there = state.nodes.find(node.id);
    const bool here = there != state.nodes.end() && there->second.membership != Membership::absent;
    if (on == nullptr || !here || (on->activity != Activity::running && on->activity != Activity::failed)) continue;
    found.emplace_back(node.name, on->promotion != Promotion::none);
  }
  return found;
}

void add_steps(const Outlook& outlook, Simulation& simulation) {
  const ClusterConfig& config = outlook.end.effective;
  for (const auto& demand : outlook.fences) {
    const std::string name = config.node_name(demand.target);
    // A fencing that has succeeded is no longer demanded at the end.
    if (std::ranges::contains(outlook.rest.fences, demand.target, &FenceDemand::target)) {
      simulation.waits.push_back(formatted("{} would have to be fenced, but cannot be: {}", name, demand.why));
    } else {
      simulation.steps.push_back({"fence", "", name, demand.why});
    }
  }
  for (const Step& step : outlook.steps) {
    simulation.steps.push_back({step.action == Action::migrate_from ? "migrate" : std::string{to_string(step.action)},
                                step.resource, config.node_name(step.node),
                                step.fails ? "it would fail: " + step.fails->text : step.why});
  }
}

/// Places at rest, with the reasons of the last plan, and what still waits then.
void add_end(const ClusterView& view, const Outlook& outlook, Simulation& simulation) {
  const ClusterConfig& config = outlook.end.effective;
  const Plan& rest = outlook.rest;
  for (const Primitive& primitive : config.primitives) {
    auto& roles = simulation.final_roles[primitive.id];
    for (const auto& [node, is_promoted] : nodes_and_promotion(config, outlook.end.state, primitive.id)) {
      roles[node] = is_promoted ? "Promoted" : is_promotable(config, primitive.id) ? "Unpromoted" : "Started";
    }
    const auto decision = rest.placement.find(primitive.id);
    simulation.places.push_back({primitive.id, place_name(view.effective, view.state, primitive.id),
                                 place_name(config, outlook.end.state, primitive.id),
                                 decision == rest.placement.end() ? "" : decision->second.why.text});
  }
  for (const PlannedOp& step : rest.operations) {
    if (step.action == Action::probe || step.waits_for.empty()) continue;
    simulation.waits.push_back(formatted("{} {} {}: {}", to_string(step.action), step.resource,
                                         config.node_name(step.node), step.waits_for.front().text));
  }
  for (const auto& [id, why] : rest.blocked) simulation.waits.push_back(formatted("{} is blocked: {}", id, why.text));
}

}  // namespace

std::string place_name(const ClusterConfig& config, const ClusterState& state, const ObjectId& id) {
  std::string names;
  for (const auto& [node, is_promoted] : nodes_and_promotion(config, state, id)) {
    if (config.clone_around(id) == nullptr) return node;
    names += formatted("{}{}{}", names.empty() ? "" : ", ", node, is_promoted ? " (promoted)" : "");
  }
  return names;
}

void add_outlook(const ClusterView& view, const Outlook& outlook, Simulation& simulation) {
  simulation.settled = outlook.settled;
  add_steps(outlook, simulation);
  add_end(view, outlook, simulation);
  for (const Objection& objection : outlook.objections) {
    if (objection.check != Check::readiness) continue;
    simulation.unready = true;
    simulation.notes.push_back(objection.text.what);
  }
}

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Builds the vertices of the action graph, and converts the graph to a list of operations. edges.cpp adds the edges.
#include "core/policy/action_graph.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/policy/edges.hpp"
#include "core/policy/migrations.hpp"

namespace duet::policy {

namespace {

void add_probes(const Assessment& facts, std::size_t i, ActionGraph& graph) {
  if (facts.picture.resources[i].is_role) return;  // the instance's probe also finds the role
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    const NodeInfo& node = facts.picture.nodes[n];
    const Copy& copy = facts.at(i, n);
    // While the lock manager DLM waits for a node to be fenced, a probe of a resource such as a GFS2 mount hangs.
    // Duet would count the probe's timeout as a failure and restart that resource, so the probe is deferred.
    const bool awaits_fencing = facts.nodes[n].to_be_fenced || facts.resources[i].is_blocked_by(Reason::frozen_locks);
    // A joining node is probed in any case, so that its join can finish. If the fencing fails, only a configuration
    // change can remove its cause.
    if (!copy.needs_probe || copy.state->pending || (awaits_fencing && node.joined)) continue;
    graph.push_back({{i, Action::probe}, n, {Reason::probe, formatted("its state on {} is unknown", node.name)}});
  }
}

/// The status shows only the first reason, so the most telling kind of edge comes first.
std::ptrdiff_t display_rank(Action action, EdgeKind kind) {
  constexpr std::array of_stop{EdgeKind::gate, EdgeKind::pending_maintenance, EdgeKind::dependant, EdgeKind::order,
                               EdgeKind::all_copies};
  constexpr std::array of_others{EdgeKind::gate, EdgeKind::order, EdgeKind::colocation, EdgeKind::dependant,
                                 EdgeKind::pending_maintenance};
  const auto& kinds = action == Action::stop ? of_stop : of_others;
  return std::ranges::find(kinds, kind) - kinds.begin();
}

}  // namespace

ActionGraph build_graph(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs) {
  ActionGraph graph;
  const auto add = [&](std::size_t i, std::size_t n, Action action, const Why& why) {
    graph.push_back({{i, action}, n, why, facts.at(i, n).state->pending.has_value()});
  };
  for (std::size_t i = 0; i < needs.size(); ++i) add_probes(facts, i, graph);
  const std::vector<std::size_t>& order = facts.picture.start_order;
  for (auto i = order.rbegin(); i != order.rend(); ++i) {
    for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
      if (needs[*i].stop[n]) add(*i, n, Action::stop, *needs[*i].stop[n]);
    }
  }
  for (const std::size_t i : order) {
    if (needs[i].starts) add(i, *placed[i].node, Action::start, needs[i].start_why);
    for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
      const Copy& copy = facts.at(i, n);
      if (!copy.needs_reload || needs[i].stop[n] || copy.control != Control::managed) continue;
      add(i, n, Action::reload, {Reason::changed, "its parameters were changed"});
    }
  }
  if (!graph.empty()) add_edges(facts, placed, needs, graph);
  add_migrations(facts, placed, graph);
  return graph;
}

std::vector<PlannedOp> operations_of(const Picture& picture, ActionGraph graph) {
  std::vector<PlannedOp> operations;
  operations.reserve(graph.size());
  for (Vertex& vertex : graph) {
    if (vertex.deferred) continue;
    const Action action = vertex.step.action;
    if (vertex.edges.size() > 1) {
      std::ranges::stable_sort(vertex.edges, {}, [&](const Edge& edge) { return display_rank(action, edge.kind); });
    }
    const Resource& resource = picture.resources[vertex.step.resource];
    const Action of_role = action == Action::start ? Action::promote : Action::demote;
    operations.push_back({resource.id(),
                          picture.nodes[vertex.node].id,
                          resource.is_role ? of_role : action,
                          vertex.edges.empty(),
                          std::move(vertex.why),
                          {},
                          std::move(vertex.role_step)});
    for (Edge& edge : vertex.edges) operations.back().waits_for.push_back(std::move(edge.why));
  }
  return operations;
}

}  // namespace duet::policy

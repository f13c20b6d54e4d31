// SPDX-License-Identifier: Apache-2.0
// See deadlock.hpp.
#include "core/policy/deadlock.hpp"

#include <algorithm>

#include "core/policy/phases.hpp"

namespace duet::policy {

namespace {

bool points_to(const Edge& edge, const Vertex& vertex) {
  return edge.after == vertex.step && (!edge.on || edge.on == vertex.node);
}

bool leads_to(const Picture& picture, const ActionGraph& graph, const Edge& first, std::size_t goal) {
  std::vector<bool> reached(graph.size());
  std::vector<std::size_t> open;
  const auto reach = [&](const auto& is_awaited) {
    for (std::size_t v = 0; v < graph.size(); ++v) {
      if (reached[v] || !is_awaited(graph[v])) continue;
      reached[v] = true;
      open.push_back(v);
    }
  };
  reach([&](const Vertex& other) { return points_to(first, other); });
  while (!open.empty() && !reached[goal]) {
    const Vertex& one = graph[open.back()];
    open.pop_back();
    reach([&](const Vertex& other) {
      return is_later_phase(picture, one.step, other.step) ||
             std::ranges::any_of(one.edges, [&](const Edge& edge) { return points_to(edge, other); });
    });
  }
  return reached[goal];
}

}  // namespace

void break_deadlocks(const Picture& picture, ActionGraph& graph) {
  for (std::size_t v = 0; v < graph.size(); ++v) {
    if (graph[v].step.action != Action::stop) continue;
    std::vector<Edge>& edges = graph[v].edges;
    for (auto edge = edges.begin(); edge != edges.end();) {
      edge = edge->kind == EdgeKind::order && leads_to(picture, graph, *edge, v) ? edges.erase(edge) : edge + 1;
    }
  }
}

}  // namespace duet::policy

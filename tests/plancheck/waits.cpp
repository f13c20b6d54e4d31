// SPDX-License-Identifier: Apache-2.0
// Searches the action graph for a cycle.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/text.hpp"
#include "tests/plancheck/check_plan.hpp"

namespace duet::plancheck {

namespace {

/// An operation that waits for a stop or a start also waits for the migration that replaces that step.
bool waits_for(const policy::Vertex& one, const policy::Vertex& other) {
  if (&one == &other || other.deferred) return false;
  return std::ranges::any_of(one.edges, [&](const policy::Edge& edge) {
    return edge.after && edge.after->resource == other.step.resource && (!edge.on || edge.on == other.node) &&
           local_effect(edge.after->action) == local_effect(other.step.action);
  });
}

/// Whether a cycle is reachable from `v`. If so, the last vertex of `path` occurs in `path` twice.
bool reaches_cycle(const policy::ActionGraph& graph, std::size_t v, std::vector<std::size_t>& path,
                   std::vector<bool>& cleared) {
  if (cleared[v]) return false;
  path.push_back(v);
  if (std::ranges::count(path, v) > 1) return true;
  for (std::size_t next = 0; next < graph.size(); ++next) {
    if (waits_for(graph[v], graph[next]) && reaches_cycle(graph, next, path, cleared)) return true;
  }
  path.pop_back();
  cleared[v] = true;
  return false;
}

}  // namespace

std::optional<std::string> find_wait_cycle(const policy::Picture& picture, const policy::ActionGraph& graph) {
  std::vector<bool> cleared(graph.size());
  std::vector<std::size_t> path;
  for (std::size_t v = 0; v < graph.size(); ++v) {
    if (!reaches_cycle(graph, v, path, cleared)) continue;
    std::string text;
    for (auto at = std::ranges::find(path, path.back()); at != path.end(); ++at) {
      const policy::Vertex& one = graph[*at];
      text += formatted("{}{} {} on {}", text.empty() ? "a cycle of waits: " : ", ", to_string(one.step.action),
                        picture.resources[one.step.resource].name(), picture.nodes[one.node].name);
    }
    return text;
  }
  return std::nullopt;
}

}  // namespace duet::plancheck

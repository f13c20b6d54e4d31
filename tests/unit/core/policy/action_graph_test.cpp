// SPDX-License-Identifier: Apache-2.0
// Groups and constraints add edges between the same vertices.
#include "core/policy/action_graph.hpp"

#include "core/base/format.hpp"
#include "core/policy/edges.hpp"
#include "tests/unit/core/policy/helpers.hpp"

namespace {

/// The graph's edges as text. "stop A <- stop B" means that the first step waits for the second.
std::vector<std::string> graph_edges(const std::string& text) {
  const duet::test::Scene scene{text};
  const auto placed = duet::policy::place_all(scene.facts);
  const auto name = [&](duet::policy::Step step) {
    return duet::formatted("{} {}", to_string(step.action), scene.picture.resources[step.resource].id());
  };
  auto graph = build_graph(scene.facts, placed, find_needs(scene.facts, placed));
  add_serialization(scene.facts, graph);
  REQUIRE(graph.size() == 4);
  std::vector<std::string> edges;
  for (const auto& vertex : graph) {
    for (const auto& edge : vertex.edges) {
      if (edge.after && edge.kind != duet::policy::EdgeKind::gate)
        edges.push_back(name(vertex.step) + " <- " + name(*edge.after));
    }
  }
  std::ranges::sort(edges);
  return edges;
}

}  // namespace

TEST_CASE("action graph: each constraint adds its edges to a move of two resources", "[policy][S14]") {
  struct Row {
    const char* constraint;
    std::vector<std::string> edges;
  };
  const std::vector<std::string> ordered{"start B <- start A", "stop A <- stop B"};
  const auto row = GENERATE_COPY(values<Row>({
      {"", {}},
      {"group G A B\n", ordered},
      {"order o A then B symmetrical=false\n", {"start B <- start A"}},
      {"order o A then B\n", {"start A <- stop B", "start B <- start A", "stop A <- stop B"}},
      {"order o A then B kind=Serialize\n", {"stop A <- stop B"}},
  }));
  CAPTURE(row.constraint);
  CHECK(graph_edges(std::string{"primitive A\nprimitive B\nnode server1 standby=on\non A server1 running\n"
                                "on B server1 running\n"} +
                    row.constraint) == row.edges);
}

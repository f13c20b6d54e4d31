// SPDX-License-Identifier: Apache-2.0
// Which node a readiness fault blames.
#include "core/model/state/reference_node.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("reference node: a difference of files blames the node that serves no client, or none", "[model]") {
  const NodeId a{1};
  const NodeId b{2};
  ClusterConfig config;
  ClusterState state;
  for (const NodeId id : {a, b}) {
    Node& node = config.nodes.emplace_back();
    node.id = id;
    node.name = id == a ? "a" : "b";
    state.nodes[id] = {};
  }
  for (const char* id : {"ip", "web"}) config.primitives.emplace_back().id = id;
  const auto blamed = [&] { return judge_fault(config, state, a, {"web", file_difference_text("cfg", "b")}).node; };
  CHECK(blamed().empty());
  state.resources["web"].on[b].may_run.emplace();
  CHECK(blamed() == "a");

  config.clones = {{"web-clone", "web", {}}};
  state.resources["web"].on[a].may_run.emplace();
  state.resources["ip"].on[a].may_run.emplace();
  CHECK(blamed().empty());
  config.colocations = {{"beside", "ip", "web-clone", Score::infinity()}};
  CHECK(blamed() == "b");
  CHECK(judge_fault(config, state, a, {"web", "the file cfg is not compared"}).node == "a");
  state.resources["ip"].on[b].may_run.emplace();
  CHECK(blamed().empty());
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Moves after which the resource would not run on the target node.
#include "core/admin/admin.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("move outcome: a ban of what is tied refuses the move, and names that resource", "[admin]") {
  ClusterConfig config = valid_config();
  config.properties["stonith-enabled"] = "false";
  config.colocations = {{"c", "D", "A", Score::infinity()}};
  ClusterState state;
  for (const Node& node : config.nodes) {
    state.nodes[node.id].membership = Membership::joined;
    state.nodes[node.id].reported = true;
  }
  CHECK_FALSE(move_in_vain(config, state, {"A", NodeId{4}}, true));
  config.locations = {{"ban", "D", NodeId{4}, Score::minus_infinity()}};
  const Error refusal = move_in_vain(config, state, {"A", NodeId{4}}, true).value_or(Error{});
  CHECK(refusal.why == "D cannot run on server4: constraint ban keeps D away from server4");
  CHECK(refusal.fix == "duet constraint delete ban");
}

TEST_CASE("move outcome: the refusal names the unmanaged member that holds its group", "[admin]") {
  ClusterConfig config = valid_config();
  config.properties["stonith-enabled"] = "false";
  config.primitives[2].meta["is-managed"] = "false";
  ClusterState state;
  for (const Node& node : config.nodes) {
    state.nodes[node.id].membership = Membership::joined;
    state.nodes[node.id].reported = true;
    for (const char* id : {"B", "C"}) {
      ResourceOnNode& place = state.resources[id].on[node.id];
      place.probed = true;
      place.activity = node.id == NodeId{1} ? Activity::running : Activity::stopped;
      if (node.id == NodeId{1}) place.may_run = MayRun{};
    }
  }
  const Error refusal = move_in_vain(config, state, {"G", NodeId{4}}, true).value_or(Error{});
  CHECK(refusal.why == "C is not managed");
  CHECK(refusal.fix == "duet why C");
}

}  // namespace duet::test

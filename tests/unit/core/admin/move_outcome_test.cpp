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

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Which moves are refused.
#include "tests/unit/core/admin/sample.hpp"

namespace duet::test {

TEST_CASE("move obstacle: a node in standby is no target, being disabled is no obstacle", "[admin]") {
  ClusterState state;
  for (const Node& node : sample().nodes) {
    state.nodes[node.id].membership = Membership::joined;
    state.nodes[node.id].reported = true;
  }
  const MoveResource move{"hagroup", NodeId{4}};
  CHECK_FALSE(move_obstacle(sample(), state, move, true));
  const ClusterConfig disabled = good(sample(), UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}});
  CHECK_FALSE(move_obstacle(disabled, state, move, true));
  const ClusterConfig standby = good(sample(), SetNodeAttributes{{NodeId{4}}, {{"standby", "on"}}});
  CHECK(move_obstacle(standby, state, move, true).value_or(Error{}).what.starts_with("VIP cannot run on server4"));
}

}  // namespace duet::test

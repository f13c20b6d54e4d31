// SPDX-License-Identifier: Apache-2.0
// Where a resource goes when server4 is unfit.
#include "core/policy/unfit_nodes.hpp"

#include "core/policy/plan.hpp"
#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

TEST_CASE("unfit nodes: one gets a resource only if that is down and has no other node", "[policy]") {
  const auto node_of = [](Ability lacking, const std::string& more) {
    const Scene scene{"primitive A\nlocation wish A server4 INFINITY\n" + more};
    ClusterState state = scene.input.state;
    state.nodes[NodeId{4}].fitness.add({lacking, "why"});
    return make_plan({scene.input.config, state, true, {}}).placement.at("A").node.value_or(NodeId{}).get();
  };
  const std::string banned = "location ban A server1 -INFINITY\n";
  CHECK(node_of(Ability::store, "") == 4);
  CHECK(node_of(Ability::reach_systemd, "") == 4);
  CHECK(node_of(Ability::unfence, "") == 1);
  CHECK(node_of(Ability::start, "on A server1 running\n") == 1);
  CHECK(node_of(Ability::start, "on A server4 running\n") == 4);
  CHECK(node_of(Ability::start, banned) == 4);
  CHECK(node_of(Ability::execute, banned) == 0);
}

TEST_CASE("unfit nodes: one can be replaced only if the other could run all that it runs", "[policy]") {
  const auto replaceable = [](const std::string& more) {
    const Scene scene{"primitive A\nprimitive B\ngroup G A B\non A server4 running\n" + more};
    return policy::can_be_replaced({scene.input.config, scene.input.state, true, {}}, NodeId{4});
  };
  CHECK(replaceable(""));
  CHECK_FALSE(replaceable("location ban B server1 -INFINITY\n"));
  CHECK(replaceable("primitive C\ncolocation c G with C INFINITY\n"));
  CHECK_FALSE(replaceable("primitive C\ncolocation c G with C INFINITY\nlocation ban C server1 -INFINITY\n"));
  CHECK_FALSE(replaceable("primitive C\ncolocation c G with C -INFINITY\non C server1 running\n"));
  CHECK_FALSE(replaceable("property stonith-enabled=false\n"));
}

}  // namespace duet::test

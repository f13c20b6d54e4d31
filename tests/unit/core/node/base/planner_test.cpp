// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/base/planner.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("planner: a node stays targeted for half a delay after its failure is gone", "[node]") {
  Rig rig;
  const auto fail_stop = [&](bool failed) {
    rig.on(n1).stop_failed = failed;
    rig.services.plan_status.invalidate();
    rig.base.planner.poll();
  };
  fail_stop(true);
  CHECK(rig.base.planner.demand_against(n1) != nullptr);
  fail_stop(false);
  CHECK(rig.base.planner.demand_against(n1) == nullptr);
  rig.pass(2s);
  CHECK(rig.base.planner.is_targeted());
  rig.pass(1s);
  CHECK_FALSE(rig.base.planner.is_targeted());
}

TEST_CASE("planner: many operations share a plan, and a failure among them is recovered at once", "[node]") {
  Serving pair;
  int plans = 0;
  for (const NodeId node : {n1, n4})
    pair.node(node).core->watch_plans([&](const PolicyInput&, const Plan&) { ++plans; });
  std::vector<ConfigEdit> edits(200);
  for (std::size_t i = 0; i < edits.size(); ++i) edits[i] = CreateResource{primitive("r" + std::to_string(i), 1s), {}};
  REQUIRE_FALSE(pair.edit(n1, edits).error);
  pair.node(pair.active).running["haproxy"] = false;
  pair.step(pair.active, ExecReplied{ResourceHint{"haproxy", "gone"}});
  pair.run();
  CHECK(pair.runs_on("haproxy") == pair.active);
  pair.advance(1s);
  pair.edit(n1, {SetNodeAttributes{{pair.other}, {{"standby", "on"}}}});
  pair.advance(2s);
  for (const auto& [id, resource] : pair.state(n1).resources) {
    REQUIRE((pair.runs_on(id) == pair.active && resource.on.at(pair.other).failures.empty()));
  }
  CHECK(plans < 100);
}

}  // namespace duet::test

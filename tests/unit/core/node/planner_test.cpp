// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/planner.hpp"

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

}  // namespace duet::test

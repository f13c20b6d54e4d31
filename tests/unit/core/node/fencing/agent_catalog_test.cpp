// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/fencing/agent_catalog.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("agent catalog: an agent without metadata is asked again after 30 s, and not waited for", "[node]") {
  Rig rig;
  const auto calls = [&] {
    rig.fencing.agents.poll();
    return rig.executed<RunFenceAgent>();
  };
  RunEnded ended;
  ended.run = calls().at(0).run;
  CHECK(rig.fencing.agents.awaits("fence_x"));
  rig.fencing.agents.on_fence_agent_ended(ended);
  CHECK_FALSE(rig.fencing.agents.awaits("fence_x"));
  rig.pass(29s);
  CHECK(calls().empty());
  rig.pass(1s);
  const auto retries = calls();
  REQUIRE(retries.size() == 1);
  CHECK(retries[0].timeout == 60s);
}

}  // namespace duet::test

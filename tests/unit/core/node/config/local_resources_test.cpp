// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/config/local_resources.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("local resources: a running resource that a snapshot lacks is an orphan until it is configured again",
          "[node]") {
  Rig rig;
  rig.on(n1).activity = Activity::running;
  rig.on(n1).may_run = MayRun{};
  rig.config.resources.find_orphans({});
  rig.commit([](ClusterConfig& config) { config.primitives.clear(); });
  CHECK(rig.executed<ForgetResource>().size() == 1);
  CHECK(rig.config.resources.warnings().size() == 1);
  rig.commit([](ClusterConfig& config) { config.primitives.push_back(primitive("R")); });
  CHECK(rig.config.resources.orphans().empty());
}

}  // namespace duet::test

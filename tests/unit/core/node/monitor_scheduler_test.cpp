// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/monitor_scheduler.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("monitor scheduler: a running resource is watched once by each duet-execd, until it stops", "[node]") {
  Rig rig;
  const auto watches = [&] {
    rig.resources.monitors.poll();
    return rig.executed<WatchResource>().size();
  };
  rig.on(n1).activity = Activity::running;
  CHECK(watches() == 1);
  CHECK(watches() == 0);
  rig.resources.monitors.on_executor_connected({});
  CHECK(watches() == 1);
  rig.on(n1).activity = Activity::stopped;
  rig.resources.monitors.poll();
  CHECK(rig.executed<UnwatchResource>().size() == 1);
}

}  // namespace duet::test

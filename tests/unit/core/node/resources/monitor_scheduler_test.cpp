// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/resources/monitor_scheduler.hpp"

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

TEST_CASE("monitor scheduler: a carrier is watched only while the peer is heard", "[node]") {
  Rig rig;
  rig.commit([](ClusterConfig& edited) { edited.primitives.front().agent = {"ocf", "heartbeat", "IPaddr2"}; });
  rig.on(n1).activity = Activity::running;
  rig.services.peer.heard(n4);
  rig.resources.monitors.poll();
  CHECK(rig.executed<WatchResource>().at(0).check.contains("check-carrier"));
  rig.services.step.begin(rig.now() + 2s, {});
  rig.resources.monitors.poll();
  CHECK(rig.executed<WatchResource>().at(0).check.empty());
}

TEST_CASE("monitor scheduler: a managed unit that runs on the peer is monitored here after a hint", "[node]") {
  Rig rig;
  const bool managed = GENERATE(true, false);
  rig.commit([&](ClusterConfig& edited) {
    edited.primitives.front().agent = {"systemd", "", "web"};
    edited.primitives.front().meta["is-managed"] = managed ? "true" : "false";
  });
  rig.on(n4).activity = Activity::running;
  rig.resources.monitors.poll();
  const auto watches = rig.executed<WatchResource>();
  CHECK((watches.size() == 1 && watches.front().stopped) == managed);
  CHECK(rig.services.executor.advance(rig.now()).empty());
  rig.services.executor.hint("R", rig.now());
  CHECK(rig.services.executor.advance(rig.now()).empty() != managed);
}

TEST_CASE("monitor scheduler: an address that runs on the peer is watched here", "[node]") {
  Rig rig;
  rig.commit([](ClusterConfig& edited) { edited.primitives.front().agent = {"ocf", "heartbeat", "IPaddr2"}; });
  rig.on(n4).activity = Activity::running;
  rig.resources.monitors.poll();
  CHECK(rig.executed<WatchResource>().at(0).stopped);
}

}  // namespace duet::test

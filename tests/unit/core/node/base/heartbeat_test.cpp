// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/base/heartbeat.hpp"

#include "tests/unit/core/node/pair.hpp"
#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("heartbeat: only a tick that is sent after a pause makes the node fresh again", "[node]") {
  Rig rig;
  node::Heartbeat& heartbeat = rig.base.heartbeat;
  heartbeat.poll();
  const Tick before = rig.sent<Tick>().at(0);
  rig.pass(5s);
  CHECK(heartbeat.is_stalled());
  heartbeat.on_pause();
  heartbeat.poll();
  const Tick after = rig.sent<Tick>().at(0);
  heartbeat.apply(n1, before);
  CHECK_FALSE(heartbeat.allows_starts());
  heartbeat.apply(n1, after);
  CHECK(heartbeat.allows_starts());
}

TEST_CASE_METHOD(Serving, "heartbeat: a stall is the longest gap, and the absence of the peer is none", "[node]") {
  const auto longest = [this] { return node(n1).core->view(now, WallTime{}).longest_heartbeat_gap_ms; };
  advance(5s);
  CHECK(longest() == 1000);
  powered_off.insert(n4);
  node(n4).running.clear();
  lose(n4);
  advance(20s);
  boot(n4, "second");
  meet();
  advance(5s);
  CHECK(longest() == 1000);
  advance(1500ms, 1500ms);
  advance(5s);
  CHECK_THAT(static_cast<double>(longest()), Catch::Matchers::WithinAbs(2000, 500));
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/heartbeat.hpp"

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

}  // namespace duet::test

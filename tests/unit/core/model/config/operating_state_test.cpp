// SPDX-License-Identifier: Apache-2.0
// What counts as operating state. The tests of apply try each command that sets one.
#include "core/model/config/operating_state.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("operating state: only values that hold something back are taken out and put back", "[model]") {
  ClusterConfig plain;
  plain.nodes = {{NodeId{1}, "server1", {{"standby", "off"}, {"site", "on"}}}};
  plain.primitives = {{"db", {"ocf", "heartbeat", "Dummy"}, {{"maintenance", "true"}}, {}, {{"is-managed", "yes"}}}};
  plain.clones = {{"db-clone", "db", {{"promotable", "true"}}}};
  CHECK(without_operating_state(plain) == plain);

  ClusterConfig held = plain;
  held.nodes[0].attributes["maintenance"] = "YES";
  held.clones[0].meta["target-role"] = "Slave";
  held.rules = {{"cli-ban-db-clone-on-server1", "db-clone", "#uname eq server1", Score::minus_infinity()}};
  CHECK(without_operating_state(held) == plain);
  CHECK(keep_operating_state(held, plain).size() == 3);
  CHECK(plain == held);
}

}  // namespace duet

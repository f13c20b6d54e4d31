// SPDX-License-Identifier: Apache-2.0
// Why a node is not in the ring.
#include "core/doctor/membership.hpp"

#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("membership: each cause of an absence has one finding", "[doctor]") {
  Facts facts = healthy_pair();
  const auto check = [](const Facts& all, Report& report) { static_cast<void>(check_membership(all, report)); };
  for (Machine& machine : facts.machines)
    machine.facts->examined->ring = RingFact{"TestCluster", {"192.168.122.11"}, {"transport: knet"}, "key"};
  CHECK(findings(facts, check).empty());
  facts.view->quorate = true;
  facts.view->state.nodes[NodeId{2}].in_corosync = false;
  const auto expect = [&](const char* cause, const char* command) {
    const Lines found = findings(facts, check);
    REQUIRE(found.size() == 1);
    CHECK_THAT(found.front(), Catch::Contains(cause) && Catch::Contains(command));
  };
  expect("udp 5405 is blocked between", "firewall-cmd");
  RingFact& ring = *facts.machines[1].facts->examined->ring;
  ring.key_sha256 = "other";
  expect("server4 has another corosync key", "duet cluster sync");
  ring.settings = {"transport: udpu"};
  expect("another corosync configuration: it has 'transport: udpu'", "duet cluster stop server4");
  ring = RingFact{"debian", {"127.0.0.1"}, {}};
  expect("server4 runs a foreign ring", "duet cluster node replace server4");
  facts.machines[1].facts->examined->ring.reset();
  expect("corosync on server4 is not running", "journalctl -b -u corosync");
}

}  // namespace duet::doctor

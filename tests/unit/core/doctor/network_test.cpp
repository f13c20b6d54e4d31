// SPDX-License-Identifier: Apache-2.0
// Links and floating addresses.
#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("network: nothing is said of a healthy pair", "[doctor]") {
  CHECK(findings(healthy_pair(), check_network).empty());
}

TEST_CASE("network: different MTU, no common network", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts->addresses[0].mtu = 9000;
  const auto mtu = findings(facts, check_network);
  REQUIRE(mtu.size() == 1);
  CHECK_THAT(mtu[0], Catch::StartsWith("network  ERROR MTU 1500 on enp1s0 of server1, 9000 on enp1s0 of server4"));
  facts.machines[1].facts->addresses[0].address = "192.168.123.14/24";
  const auto apart = findings(facts, check_network);
  REQUIRE(apart.size() == 2);
  CHECK_THAT(apart[0], Catch::Contains("share no network"));
  CHECK(apart[1] ==
        "network server4 ERROR 192.168.122.100/24 fits no interface of server4 (has 192.168.123.14/24 on enp1s0) / "
        "this restarts it: duet resource update VIP ip=ADDRESS; or: duet resource update VIP nic=INTERFACE");
  facts.view->effective.primitives[0].parameters["nic"] = "enp1s0";
  CHECK(findings(facts, check_network).size() == 1);
}

TEST_CASE("network: an address that runs does not prove itself", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts->addresses = {{"enp1s0", "10.0.0.1/8", 1500}, {"enp1s0", "192.168.122.100/24", 1500}};
  CHECK_THAT(findings(facts, check_network).back(), Catch::Contains("fits no interface of server4"));
}

TEST_CASE("network: only an address that runs nowhere is looked for", "[doctor]") {
  Facts facts = healthy_pair();
  CHECK(examination_for(facts.view).vacant == Lines{"192.168.122.100"});
  facts.machines[1].facts->examined->occupied = {{"192.168.122.100", "52:54:00:ab:cd:ef"}};
  CHECK(findings(facts, check_network) ==
        Lines{"network  ERROR 192.168.122.100 is in use by 52:54:00:ab:cd:ef (answered "
              "on server4) / choose another address, or stop that host"});
  facts.view->state.resources["VIP"].on[NodeId{2}].activity = Activity::running;
  CHECK(examination_for(facts.view).vacant.empty());
  CHECK_FALSE(examination_for(std::nullopt).units.empty());
}

}  // namespace duet::doctor

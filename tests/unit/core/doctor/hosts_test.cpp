// SPDX-License-Identifier: Apache-2.0
// Which fence devices die with a host.
#include "core/doctor/hosts.hpp"

#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("hosts: only a device that does not need the host covers its loss", "[doctor]") {
  Facts facts = healthy_pair();
  const auto check = [](const Facts& given, Report& report) {
    check_hosts(
        *given.view, {}, {}, [] { return std::vector<ClusterEvent>{}; }, report);
  };
  const Attributes map{{"pcmk_host_map", "server1:one;server4:four"}};
  ClusterConfig& config = facts.view->effective;
  config.devices = {{"vm", "fence_xvm", map, {}, {}}};
  CHECK(devices_of_host(config, {}, config.nodes[0]).all == std::set<ObjectId>{"vm"});
  Report alone;
  check(facts, alone);
  CHECK(alone.has({.code = Code::host_loss_uncovered, .subject = "server1"}));
  CHECK_THAT(alone.checks({}).at(0).fix,
             Catch::Contains("at the risk of two copies in a split: duet resource meta ID requires=nothing"));

  config.devices.push_back({"pdu", "fence_apc", map, {}, {}});
  Report with_switch;
  check(facts, with_switch);
  CHECK_FALSE(with_switch.has({.code = Code::host_loss_uncovered, .subject = "server1"}));
}

}  // namespace duet::doctor

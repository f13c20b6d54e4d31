// SPDX-License-Identifier: Apache-2.0
// Which changes of a device a measured power-off outlasts.
#include "core/fencing/outlet_times.hpp"

#include "agent_kinds.hpp"
#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("outlet times: each supply keeps its own time while the device is the same", "[fencing][S5]") {
  ClusterConfig config = pair_with_device("fence_apc", {});
  FenceDevice& device = config.devices[0];
  device.parameters = {{"ip", "192.0.2.1"}, {"password", "example-old"}, {"pcmk_host_map", "server1:1;server4:2,3"}};
  const auto supplies = device_steps(config, device, *config.node(NodeId{4}));
  const OutletTimes measured =
      times_of_outlets({&config}, {{timed_outlet(supplies.at(0)), 1s}, {timed_outlet(supplies.at(1)), 7s}});
  Duration expected = 8s;
  SECTION("a new password") {
    device.parameters["password"] = "example-new";
  }
  SECTION("other plugs") {
    device.parameters["pcmk_host_map"] = "server1:4;server4:5,6";
  }
  SECTION("another name, and another spelling of its address") {
    device.id = "renamed";
    device.parameters.erase("ip");
    device.parameters["ipaddr"] = "192.0.2.1";
  }
  SECTION("another address") {
    device.parameters["ip"] = "192.0.2.2";
    expected = 0s;
  }
  SECTION("another agent") {
    device.agent = "fence_ipmilan";
    expected = 0s;
  }
  const OutletTimes kept = times_of_outlets({&config}, measured);
  CHECK(slowest_level(config, kept).value_or(LevelOffTime{}).took == expected);
  CHECK(times_of_outlets({&config}, kept) == kept);
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Which nodes a fence device is used for: never one for which it might act on the wrong machine.
#include "core/fencing/device_use.hpp"

#include "core/model/config/fence_cover.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/fencing/agent_kinds.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("device use: the device of one machine is not used for the other, by any host check or level", "[fencing]") {
  const std::string check = GENERATE("", "static-list", "dynamic-list", "status", "none");
  const auto kind = GENERATE(values<std::pair<std::string, Attributes>>({
      {"fence_apc", {{"plug", "1"}}},
      {"fence_apc", {{"port", "1"}}},
      {"fence_apc", {{"pcmk_host_argument", "none"}}},
      {"fence_apc", {{"pcmk_host_argument", "domain"}, {"domain", "vm1"}}},
      {"fence_ipmilan", {{"ip", "192.0.2.1"}}},
  }));
  CAPTURE(check, kind.first, kind.second.begin()->first);
  ClusterConfig config = pair_with_device(kind.first, kind.second);
  config.devices[0].parameters.insert({{"pcmk_host_list", "server1 server1.example.com"}, {"pcmk_host_check", check}});
  CHECK(levels_against(config, "server1").size() == 1);
  CHECK(levels_against(config, "server4").empty());
  CHECK_FALSE(device_flaw(config, config.devices[0], find_agent(agent_kinds(), kind.first)));
  config.levels = {{NodeId{4}, 1, {"device"}}};
  CHECK(levels_against(config, "server4").empty());
}

TEST_CASE("device use: a device that cannot tell the nodes apart is used for neither, and says why", "[fencing]") {
  const auto kind = GENERATE(values<std::pair<std::string, Attributes>>({
      {"fence_apc", {{"plug", "1"}}},
      {"fence_apc", {{"plug", "1"}, {"pcmk_host_list", "server1 server4"}}},
      {"fence_apc", {{"pcmk_host_map", "server1:1,2;server4:2"}}},
      {"fence_apc", {{"pcmk_host_map", "server1:1;server4:2"}, {"pcmk_host_argument", "none"}, {"plug", "1"}}},
      {"fence_ipmilan", {{"ip", "192.0.2.1"}}},
      {"fence_ipmilan", {{"ip", "192.0.2.1"}, {"pcmk_host_map", "server1:1;server4:2"}}},
  }));
  const ClusterConfig config = pair_with_device(kind.first, kind.second);
  CHECK(levels_against(config, "server1").empty());
  CHECK(levels_against(config, "server4").empty());
  CHECK(device_flaw(config, config.devices[0], find_agent(agent_kinds(), kind.first)));
  if (kind.first == "fence_apc") CHECK(uncovered_nodes(config).size() == 2);
}

TEST_CASE("device use: a device that is told its target serves both nodes", "[fencing]") {
  const std::string addresses = "server1:192.0.2.1;server4:192.0.2.4";
  const auto kind = GENERATE_COPY(values<std::pair<std::string, Attributes>>({
      {"fence_apc", {}},
      {"fence_apc", {{"pcmk_host_map", "server1:1"}, {"pcmk_host_check", "dynamic-list"}}},
      {"fence_ipmilan", {{"pcmk_host_map", addresses}, {"port_as_ip", "1"}}},
      {"fence_ipmilan", {{"pcmk_host_map", addresses}, {"pcmk_host_argument", "ip"}}},
      {"fence_vmware", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}},
      {"fence_kdump", {{"pcmk_host_list", "server1 server4"}, {"pcmk_host_argument", "none"}}},
  }));
  const ClusterConfig config = pair_with_device(kind.first, kind.second);
  CHECK(levels_against(config, "server1").size() == 1);
  CHECK(levels_against(config, "server4").size() == 1);
}

TEST_CASE("device use: an agent that declares only `port` gets its target there", "[fencing]") {
  const ClusterConfig config = pair_with_device("fence_old", {});
  const FenceAgent agent{{"off"}, {{"port", ""}}};
  CHECK(device_steps(config, config.devices[0], config.nodes[1], &agent).at(0).parameters ==
        Attributes{{"port", "server4"}});
}

// SPDX-License-Identifier: Apache-2.0
// What a fence agent is given, for every way to configure the target.
#include "core/fencing/device.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/fencing/agent_kinds.hpp"

using namespace duet;

namespace {

ClusterConfig cluster_with(Attributes parameters) {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{4}, "server4", {}}};
  config.devices = {{"vmfence", "fence_xvm", std::move(parameters), {}, {}}};
  return config;
}

const Node& server4_of(const ClusterConfig& config) {
  return *config.node("server4");
}

}  // namespace

TEST_CASE("device: exactly one of plug and port is sent, with the value of map, else plug or port, else name",
          "[fencing]") {
  struct Row {
    const char* name;
    Attributes parameters;
    Attributes sent;
  };
  const auto row = GENERATE(values<Row>({
      {"map", {{"pcmk_host_map", "server1:Node1;server4:Node4"}}, {{"plug", "Node4"}}},
      {"plug", {{"plug", "vm4"}, {"pcmk_host_list", "server4"}}, {{"plug", "vm4"}}},
      {"port", {{"port", "vm4"}, {"pcmk_host_list", "server4"}}, {{"port", "vm4"}}},
      {"map wins over port", {{"pcmk_host_map", "server4:Node4"}, {"port", "x"}}, {{"port", "Node4"}}},
      {"nothing", {}, {{"plug", "server4"}}},
      {"other argument", {{"pcmk_host_argument", "domain"}}, {{"domain", "server4"}}},
      {"no argument", {{"pcmk_host_argument", "none"}}, {}},
      {"no argument, fixed plug",
       {{"pcmk_host_argument", "none"}, {"plug", "vm4"}, {"pcmk_host_list", "server4"}},
       {{"plug", "vm4"}}},
      {"placeholder", {{"port", "dynamic"}}, {{"port", "server4"}}},
  }));
  CAPTURE(row.name);
  const ClusterConfig config = cluster_with(row.parameters);
  const auto levels = device_levels(config, server4_of(config), "salt");
  REQUIRE(levels.size() == 1);
  Attributes sent = levels[0].steps.at(0).parameters;
  CHECK(sent == row.sent);
  const RunFenceAgent call = agent_call(levels[0].steps[0], "server4", "off", 60s, 7);
  CHECK(call.parameters.at("nodename") == "server4");
  CHECK(call.run == 7);
}

TEST_CASE("device: pcmk_ options and the manager's own are never sent to the agent", "[fencing]") {
  const ClusterConfig config = cluster_with({{"pcmk_host_map", "server4:Node4"},
                                             {"pcmk_off_timeout", "7s"},
                                             {"action", "reboot"},
                                             {"stonith-timeout", "9"},
                                             {"key_file", "/etc/cluster/fence_xvm.key"}});
  const DeviceStep step = device_levels(config, server4_of(config), "")[0].steps[0];
  CHECK(step.parameters == Attributes{{"key_file", "/etc/cluster/fence_xvm.key"}, {"plug", "Node4"}});
  CHECK(step.off_timeout == 7s);
  CHECK(step.on_timeout == 60s);
}

TEST_CASE("device: levels are tried in ascending order and hold every device and plug", "[fencing][S7]") {
  ClusterConfig config = cluster_with({{"pcmk_host_map", "server4:psu1,psu2"}});
  config.devices.push_back({"other", "fence_ipmilan", {}, {}, {}});
  config.levels = {{NodeId{4}, 2, {"other"}}, {NodeId{4}, 1, {"vmfence"}}, {NodeId{1}, 1, {"other"}}};
  const auto levels = device_levels(config, server4_of(config), "");
  REQUIRE(levels.size() == 2);
  CHECK(levels[0].level == 1);
  REQUIRE(levels[0].steps.size() == 2);
  CHECK(levels[0].steps[1].parameters.at("plug") == "psu2");
  CHECK(levels[1].steps.at(0).device == "other");
}

TEST_CASE("device: a level without one of its devices proves nothing, and nothing stands in for it", "[fencing][S7]") {
  ClusterConfig config = cluster_with({{"pcmk_host_map", "server4:psu1"}});
  config.devices.push_back({"other", "fence_ipmilan", {{"pcmk_host_map", "server4:psu2"}}, {}, {}});
  config.levels = {{NodeId{4}, 1, {"vmfence", "other"}}};
  REQUIRE(device_levels(config, server4_of(config), "").at(0).steps.size() == 2);
  config.devices[1].meta["target-role"] = "Stopped";
  CHECK(device_levels(config, server4_of(config), "").empty());
  config.devices.pop_back();
  CHECK(device_levels(config, server4_of(config), "").empty());
}

TEST_CASE("device: pcmk_delay_base per target, and a share of pcmk_delay_max that depends on the salt alone",
          "[fencing][S5]") {
  ClusterConfig config = cluster_with({{"pcmk_delay_base", "server1:5s;server4:2s"}});
  CHECK(device_levels(config, server4_of(config), "")[0].steps[0].delay_base == 2s);
  config = cluster_with({{"pcmk_delay_base", "server1:5s"}});  // of the other one only
  CHECK(device_levels(config, server4_of(config), "")[0].steps[0].delay_base == 0s);
  config = cluster_with({{"pcmk_delay_base", "1s"}, {"pcmk_delay_max", "10s"}});
  const auto once = device_levels(config, server4_of(config), "a")[0].steps[0].delay_base;
  CHECK(once >= 1s);
  CHECK(once <= 10s);
  CHECK(device_levels(config, server4_of(config), "a")[0].steps[0].delay_base == once);
}

TEST_CASE("device: one that is disabled, or whose map leaves the target out, is not used", "[fencing]") {
  ClusterConfig config = cluster_with({{"pcmk_host_map", "server1:Node1"}});
  CHECK(device_levels(config, server4_of(config), "").empty());
  config = cluster_with({});
  config.devices[0].meta["target-role"] = "Stopped";
  CHECK(device_levels(config, server4_of(config), "").empty());
}

TEST_CASE("device: its own time-outs are used, that of a reboot is meant for off, too", "[fencing]") {
  const auto step = [](const Attributes& parameters) {
    const ClusterConfig config = cluster_with(parameters);
    return device_levels(config, server4_of(config), "")[0].steps[0];
  };
  CHECK(step({}).off_timeout == 60s);
  CHECK(step({}).status_timeout == 60s);
  CHECK(step({{"pcmk_reboot_timeout", "120s"}}).status_timeout == 120s);
  CHECK(step({{"pcmk_reboot_timeout", "120s"}}).on_timeout == 120s);
  CHECK(step({{"pcmk_off_timeout", "0"}}).off_timeout == 60s);
  CHECK(step({{"pcmk_reboot_timeout", "120s"}}).off_timeout == 120s);
  CHECK(step({{"pcmk_reboot_timeout", "120s"}, {"pcmk_off_timeout", "90s"}}).off_timeout == 90s);
  CHECK(step({{"pcmk_status_timeout", "25s"}}).status_timeout == 25s);
  const ClusterConfig config = cluster_with({{"pcmk_monitor_timeout", "33s"}});
  CHECK(monitor_call(config, config.devices[0], 1).timeout == 33s);
}

TEST_CASE("device: without levels the one with the highest priority comes first", "[fencing]") {
  ClusterConfig config = cluster_with({});
  config.devices.push_back({"other", "fence_ipmilan", {}, {}, {}});
  config.devices.push_back({"last", "fence_apc", {}, {}, {}});
  config.devices[2].meta["priority"] = "-5";
  const auto order = [&] {
    std::vector<ObjectId> names;
    for (const DeviceLevel& level : device_levels(config, server4_of(config), "")) {
      names.push_back(level.steps.at(0).device);
    }
    return names;
  };
  CHECK(order() == std::vector<ObjectId>{"vmfence", "other", "last"});
  config.devices[1].meta["priority"] = "10";
  CHECK(order() == std::vector<ObjectId>{"other", "vmfence", "last"});
}

TEST_CASE("device: one device alone has a step for each plug, also while it is disabled or in no level", "[fencing]") {
  ClusterConfig config =
      cluster_with({{"pcmk_host_map", "server1:Node1;server4:Node4,Node4b"}, {"pcmk_status_action", "monitor"}});
  config.devices[0].meta["target-role"] = "Stopped";
  config.levels = {{NodeId{4}, 1, {"another"}}};
  REQUIRE(device_levels(config, server4_of(config), "").empty());
  const auto steps = device_steps(config, config.devices[0], server4_of(config));
  REQUIRE(steps.size() == 2);
  CHECK(steps[0].parameters.at("plug") == "Node4");
  CHECK(steps[1].parameters.at("plug") == "Node4b");
  CHECK(steps[0].status_action == "monitor");
}

TEST_CASE("device: one that lists its machines is used for those only, in a level, too", "[fencing][S7]") {
  ClusterConfig config = cluster_with({});
  ClusterState state;
  state.devices["vmfence"].seen[NodeId{1}].listed = {NodeId{1}};
  CHECK(device_levels(config, server4_of(config), "", state).empty());
  CHECK(device_levels(config, *config.node("server1"), "", state).size() == 1);
  config.levels = {{NodeId{4}, 1, {"vmfence"}}};
  CHECK(device_levels(config, server4_of(config), "", state).empty());
  state.devices["vmfence"].seen[NodeId{4}].listed = {NodeId{4}};  // one node's word is enough
  CHECK(device_levels(config, server4_of(config), "", state).size() == 1);
}

TEST_CASE("device: its last check speaks for it until something changes that the check depends on", "[fencing][S18]") {
  ClusterConfig config = cluster_with({{"pcmk_host_map", "server4:Node4"}});
  FenceDevice& device = config.devices[0];
  Operation monitor;
  monitor.action = "monitor";
  monitor.interval = 30s;
  monitor.timeout = 15s;
  device.operations = {monitor};
  CHECK(monitor_interval(device) == 30s);
  CHECK(monitor_call(config, device, 1).timeout == 15s);
  const auto before = device_fingerprint(config, device);
  device.meta["priority"] = "5";  // no matter of the device itself
  CHECK(device_fingerprint(config, device) == before);
  SECTION("the host map, though no agent sees it") {
    device.parameters["pcmk_host_map"] = "server4:Node1";
  }
  SECTION("the agent") {
    device.agent = "fence_ipmilan";
  }
  SECTION("the time-out") {
    device.operations[0].timeout = 5s;
  }
  SECTION("switched off") {
    device.meta["target-role"] = "Stopped";
  }
  CHECK(device_fingerprint(config, device) != before);
}

TEST_CASE("device: every configured pause counts towards the spread of the delays", "[fencing][S5]") {
  struct Row {
    const char* name;
    const char* agent;
    Attributes parameters;
    Duration spread;
  };
  const auto row = GENERATE(values<Row>({
      {"none", "fence_ipmilan", {}, 0s},
      {"the agent's delay", "fence_ipmilan", {{"delay", "5"}}, 6s},
      {"its default", "fence_powerman", {}, 4s},
      {"with Duet's own", "fence_ipmilan", {{"delay", "5"}, {"pcmk_delay_max", "3s"}}, 9s},
      {"pcmk_delay_max=0 is no limit", "fence_ipmilan", {{"pcmk_delay_base", "2s"}, {"pcmk_delay_max", "0"}}, 2s},
      {"once for each supply", "fence_apc", {{"delay", "5"}, {"pcmk_host_map", "server4:1,2"}}, 12s},
      {"the pause between two supplies", "fence_emerson", {{"pcmk_host_map", "server4:1,2"}}, 5s},
  }));
  CAPTURE(row.name);
  ClusterConfig config = test::pair_with_device(row.agent, row.parameters);
  config.devices[0].parameters["pcmk_host_list"] = "server4";
  config.devices.push_back({"board1", "fence_ipmilan", {{"pcmk_host_list", "server1"}}, {}, {}});
  CHECK(delay_spread(config, {}, test::agent_kinds()).first == row.spread);
  config.devices.push_back({"first", "fence_apc", {}, {}, {{"priority", "1"}}});
  CHECK(delay_spread(config, {}, test::agent_kinds()).first == 0s);
  CHECK(delay_spread(config, {}, test::agent_kinds()).later == row.spread);
}

TEST_CASE("device: the agent's delay does not use up the timeout of the power-off", "[fencing]") {
  CHECK(test::levels_against(cluster_with({{"delay", "90"}}), "server4").at(0).steps.at(0).off_timeout == 151s);
}

TEST_CASE("device: an administrator's request lasts as long as the slowest device may need", "[fencing]") {
  const ClusterConfig usual = cluster_with({});
  CHECK(fence_request_limit(usual, server4_of(usual)) == 120s);
  const ClusterConfig slow = cluster_with({{"pcmk_off_timeout", "300s"}});
  CHECK(fence_request_limit(slow, server4_of(slow)) == 360s);
}

// SPDX-License-Identifier: Apache-2.0
// A power device proves itself for each boot of the peer, and a stale plug is no evidence (S7).
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// server4 is fenced through a power switch. No machine depends on its outlets.
struct Rack : Serving {
  explicit Rack(const std::string& outlets_of_peer = "a") {
    device_answers = [this](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
      if (call.agent != "fence_rack" || !call.parameters.contains("plug")) return std::nullopt;
      int& outlet = outlets[call.parameters.at("plug")];
      if (call.action == "status") return std::pair{outlet, std::string{}};
      orders.push_back(call.action);
      outlet = call.action == "off" ? 2 : 0;
      return std::pair{0, std::string{}};
    };
    change(CreateDevice{
        {"rack", "fence_rack", {{"pcmk_host_map", "server4:" + outlets_of_peer}}, {}, {{"priority", "9"}}}});
    set("vmfence", "pcmk_host_map", "server1:vm1");
  }
  void change(const ConfigEdit& one) {
    REQUIRE_FALSE(edit(n1, {one}).error);
    advance(3s);
  }
  void set(const ObjectId& device, const std::string& name, const std::string& value) {
    change(UpdateResource{device, {{name, value}}, {}, {}});
  }
  void reboot_peer() {
    separate();
    boot(n4, node(n4).boot + "+");
    meet();
    advance(3s);
  }
  /// What `viewer` shows of server1's checks.
  std::string shown(NodeId viewer, const ObjectId& device = "rack") {
    for (const DeviceHealth& one : node(viewer).core->view(now, {}).devices) {
      if (one.device == device && one.node == n1) return !one.known ? "waiting" : one.healthy ? "healthy" : one.detail;
    }
    return "missing";
  }
  bool fences_lost_peer() {
    lose(n4);
    node(n4).running.clear();
    advance(40s, 500ms);
    return state(n1).node(n4).evidence.has_value();
  }
  std::map<std::string, int> outlets;  ///< the exit code of `status`
  std::vector<std::string> orders;
};

}  // namespace

TEST_CASE("plugs: one that is off while the peer runs gets no order and is no evidence", "[node][S7][SP1]") {
  Rack pair;
  REQUIRE(pair.shown(n4) == "healthy");
  pair.outlets["a"] = 2;
  SECTION("found at a join") {
    pair.reboot_peer();
  }
  SECTION("found with the monitor") {
    pair.advance(63s, 500ms);
  }
  for (const NodeId viewer : {n1, n4})
    CHECK_THAT(pair.shown(viewer), Catch::Contains("'a' of rack was reported as off"));
  CHECK(pair.state(n4).node(n1).fitness.lacks(Ability::fence));
  CHECK(pair.state(n1).fencing.empty());
  CHECK_FALSE(pair.fences_lost_peer());
  pair.restart(n1);
  pair.alone(n1);
  pair.advance(200s, 500ms);
  REQUIRE_FALSE(pair.node(n1).core->view(pair.now, {}).fencing.empty());
  CHECK_FALSE(pair.state(n1).node(n4).evidence);
  CHECK(pair.orders.empty());
}

TEST_CASE("plugs: what ends the staleness, and what does not", "[node][S7]") {
  Rack pair;
  pair.outlets["a"] = 2;
  pair.reboot_peer();
  SECTION("another plug") {
    pair.set("rack", "pcmk_host_map", "server4:b");
    CHECK(pair.shown(n4) == "healthy");
    CHECK(pair.fences_lost_peer());
  }
  SECTION("an 'on' while the boot is heard, but the distrust stays") {
    pair.outlets["a"] = 0;
    pair.advance(13s);
    CHECK(pair.shown(n4) == "healthy");
    CHECK(pair.state(n4).devices.at("rack").seen.at(n1).refuted);
    CHECK(pair.fences_lost_peer());
  }
  SECTION("an 'on' during a fencing") {
    pair.change(SetNodeAttributes{{n1}, {{"standby", "on"}}});
    REQUIRE(pair.runs_on("haproxy") == n4);
    pair.node(n4).always_exit["haproxy stop"] = 1;
    pair.change(SetNodeAttributes{{n4}, {{"standby", "on"}}});
    REQUIRE_FALSE(pair.node(n1).core->view(pair.now, {}).fencing.empty());
    REQUIRE(pair.orders.empty());
    pair.outlets["a"] = 0;
    for (int i = 0; i < 150 && pair.orders.empty(); ++i) pair.advance(100ms);
    CHECK_FALSE(pair.orders.empty());
  }
  SECTION("a new boot") {
    pair.plug_checks_hang = true;
    pair.reboot_peer();
    CHECK(std::ranges::none_of(pair.node(n1).disk.verified_devices,
                               [](const ObjectId& id) { return id.starts_with("stale"); }));
    CHECK(pair.fences_lost_peer());
  }
  SECTION("not an 'on' after the boot has fallen silent") {
    pair.hear_only(n1);
    pair.outlets["a"] = 0;
    pair.advance(13s);
    CHECK_FALSE(pair.fences_lost_peer());
  }
  SECTION("not another timeout, nor a failed query") {
    pair.outlets["a"] = 1;
    pair.set("rack", "pcmk_off_timeout", "30s");
    CHECK_FALSE(pair.fences_lost_peer());
  }
}

TEST_CASE("plugs: another level fences in place of a stale one", "[node][S7]") {
  Rack pair;
  pair.set("vmfence", "pcmk_host_map", "server1:vm1;server4:vm4");
  pair.outlets["a"] = 2;
  pair.reboot_peer();
  CHECK(pair.fences_lost_peer());
  CHECK(pair.orders.empty());
}

TEST_CASE("plugs: a level is stale only if its outlets are off at the same time", "[node][S7]") {
  Rack pair{"a,b"};
  const bool first = GENERATE(true, false);
  const bool both = GENERATE(true, false);
  pair.outlets[first ? "a" : "b"] = 2;
  pair.advance(200s, 500ms);
  CHECK(pair.shown(n1) == "healthy");
  pair.outlets = {{first ? "a" : "b", both ? 2 : 0}, {first ? "b" : "a", 2}};
  pair.advance(63s, 500ms);
  CHECK(pair.state(n1).devices.at("rack").seen.at(n1).refuted == both);
  CHECK(pair.fences_lost_peer() == !both);
}

TEST_CASE("plugs: a true 'off' neither causes a fencing nor prevents one", "[node][S4]") {
  Rack pair;
  pair.outlets["a"] = 1;
  pair.reboot_peer();
  pair.hear_only(n1);
  pair.outlets["a"] = 2;
  pair.advance(10s);
  CHECK(pair.shown(n1) == "waiting");
  CHECK(pair.orders.empty());
  CHECK(pair.fences_lost_peer());
}

TEST_CASE("plugs: a pending or failed query is shown, and delays neither the join nor a fencing", "[node][L9]") {
  Rack pair;
  pair.plug_checks_hang = GENERATE(true, false);
  pair.outlets["a"] = 1;
  pair.reboot_peer();
  CHECK(pair.state(n1).joined().size() == 2);
  for (const NodeId viewer : {n1, n4}) {
    CHECK_THAT(pair.shown(viewer), Catch::StartsWith(pair.plug_checks_hang ? "waiting" : "no power state of server4"));
  }
  pair.lose(n4);
  pair.advance(200ms);
  CHECK(pair.state(n1).node(n4).evidence);
}

TEST_CASE("plugs: a device without a status, a fabric device and sbd are not asked", "[node]") {
  Serving pair;
  pair.device_answers = [](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.agent != "fence_blind") return std::nullopt;
    return std::pair{0, std::string{"<action name='off'/>"}};
  };
  const std::string agent = GENERATE("fence_rack", "fence_blind", "fence_port", "fence_sbd");
  FenceDevice device{"second", agent, {{"pcmk_host_list", "server1,server4"}}, {}, {}};
  if (agent == "fence_port") device.meta["provides"] = "unfencing";
  if (agent == "fence_sbd") device.parameters["devices"] = "/dev/a";
  pair.node(n1).plug_checks.clear();
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{device}}).error);
  pair.advance(3s);
  CHECK(pair.node(n1).plug_checks.size() == (agent == "fence_rack" ? 1U : 0U));
}

TEST_CASE("plugs: a failed order marks the device until it works again", "[node]") {
  Rack pair;
  pair.set("vmfence", "pcmk_host_map", "server1:vm1;server4:vm4");
  pair.change(DeleteObjects{{"rack"}, true});
  pair.fence_works = false;
  REQUIRE_FALSE(pair.fences_lost_peer());
  CHECK_THAT(pair.shown(n1, "vmfence"), Catch::StartsWith("the power-off of server4 failed"));
  pair.fence_works = true;
  pair.advance(90s, 500ms);
  CHECK(pair.shown(n1, "vmfence") == "healthy");
}

TEST_CASE("plugs: no answer from before a node left counts when it is back", "[node]") {
  const bool same_boot = GENERATE(true, false);
  Rack pair;
  const auto proves = [&](NodeId node) {
    const ClusterView view = pair.node(n1).core->view(pair.now, {});
    return std::ranges::any_of(
        view.devices, [&](const DeviceHealth& one) { return one.device == "rack" && one.node == node && one.healthy; });
  };
  REQUIRE((proves(n1) && proves(n4)));
  pair.fence_is_slow = pair.plug_checks_hang = true;
  pair.lose(n4);
  pair.advance(100ms);
  pair.device_answers = [](NodeId node, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (node == n4 && call.action == "monitor") return std::pair{1, std::string{"no answer"}};
    return std::nullopt;
  };
  pair.spy = [&](const StreamMessage&) { CHECK_FALSE(proves(n4)); };
  same_boot ? pair.restart(n4) : pair.boot(n4, "next");
  pair.meet();
  pair.advance(500ms);
  CHECK_FALSE(proves(n1));
}

}  // namespace duet::test

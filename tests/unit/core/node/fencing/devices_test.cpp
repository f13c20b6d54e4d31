// SPDX-License-Identifier: Apache-2.0
// Health of fence devices: when they are checked, what both nodes know of it, and that nothing starts before one
// answered.
#include "core/model/config/fence_cover.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

const DeviceHealth* health(const ClusterView& view, NodeId node) {
  for (const DeviceHealth& one : view.devices) {
    if (one.device == "vmfence" && one.node == node) return &one;
  }
  return nullptr;
}

AdminReply point_elsewhere(Pair& pair) {
  UpdateResource update;
  update.id = "vmfence";
  update.parameters = {{"pcmk_host_map", "server1:vm1;server4:vm4;spare:vm5"}};
  return pair.edit(n1, {update});
}

}  // namespace

TEST_CASE("devices: a commit checks only the devices that it changes", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const int before = pair.node(n4).device_checks;
  REQUIRE(before > 0);
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("other"), std::nullopt}}).error);
  CHECK(pair.node(n1).device_checks == before);
  CHECK(pair.node(n4).device_checks == before);
  REQUIRE_FALSE(point_elsewhere(pair).error);
  CHECK(pair.node(n1).device_checks == before + 1);
  CHECK(pair.node(n4).device_checks == before + 1);
  FenceDevice second;
  second.id = "second";
  second.agent = "fence_xvm";
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{second}}).error);
  CHECK(pair.node(n1).device_checks == before + 2);
  pair.advance(61s);
  CHECK(pair.node(n1).device_checks == before + 4);
}

TEST_CASE("devices: one that does not answer is asked again soon, then less and less often", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  pair.advance(61s);
  const auto healthy = [&] { return health(pair.node(n1).core->view(pair.now, {}), n1)->healthy; };
  REQUIRE_FALSE(healthy());
  const int before = pair.node(n1).device_checks;
  pair.advance(13s);
  CHECK(pair.node(n1).device_checks - before <= 3);
  pair.advance(300s);
  const int later = pair.node(n1).device_checks;
  pair.advance(120s);
  CHECK(pair.node(n1).device_checks == later + 2);
  pair.fence_works = true;
  pair.advance(61s);
  CHECK(healthy());
}

TEST_CASE("devices: each node shows what both of them found, and how long ago", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.advance(12s);
  for (const NodeId seen_from : {n1, n4}) {
    const ClusterView view = pair.node(seen_from).core->view(pair.now, {});
    for (const NodeId checked_on : {n1, n4}) {
      const DeviceHealth* one = health(view, checked_on);
      REQUIRE(one != nullptr);
      CHECK(one->known);
      CHECK(one->healthy);
      CHECK(one->age_ms >= 12'000);
      CHECK(one->age_ms < 15'000);
    }
  }
}

TEST_CASE("devices: after a change nothing is proven until the next good answer", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.fence_works = false;
  REQUIRE_FALSE(point_elsewhere(pair).error);
  for (const NodeId seen_from : {n1, n4}) {
    const ClusterView view = pair.node(seen_from).core->view(pair.now, {});
    CHECK(health(view, n1)->known);
    CHECK_FALSE(health(view, n1)->healthy);
    CHECK_FALSE(health(view, n4)->healthy);
  }
  pair.fence_works = true;
  pair.advance(61s);
  CHECK(health(pair.node(n4).core->view(pair.now, {}), n1)->healthy);
}

TEST_CASE("devices: a host's check asks for the machine of the peer, while that is a member", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.device_answers = [](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.action != "monitor") return std::nullopt;
    return std::pair{call.parameters.contains("plug") && call.parameters.at("plug") == "vm4" ? 1 : 0, ""};
  };
  pair.advance(61s);
  CHECK_FALSE(health(pair.node(n1).core->view(pair.now, {}), n1)->healthy);
  CHECK(health(pair.node(n1).core->view(pair.now, {}), n4)->healthy);
  pair.lose(n4);
  pair.advance(90s);
  CHECK(health(pair.node(n1).core->view(pair.now, {}), n1)->healthy);
}

TEST_CASE("devices: one without a map is asked for its machines, and not used for a node that it does not know",
          "[node][S18]") {
  Pair pair;
  std::string list = "server1,\n";
  int asked = 0;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.action != "list") return std::nullopt;
    ++asked;
    return std::pair{0, list};
  };
  pair.meet();
  FenceDevice device;
  device.id = "vmfence";
  device.agent = "fence_xvm";
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{device}, CreateResource{primitive("VIP"), std::nullopt}}).error);
  pair.advance(2s);
  CHECK(pair.state(n4).devices.at("vmfence").verified);
  CHECK_FALSE(pair.runs_on("VIP"));
  REQUIRE(fencing_findings(pair.node(n4).core->committed().config, pair.state(n4)).size() == 1);
  pair.plugs = {{"server1", n1}, {"server4", n4}};
  SECTION("once it has all of them it is asked no more, and whoever is missing later stays known") {
    list = "server1,\nserver4,\n";
    pair.advance(61s);
    CHECK(pair.runs_on("VIP"));
    CHECK(asked == 4);
    list = "server1,\n";
    pair.advance(120s, 500ms);
    CHECK(asked == 4);
    const NodeId active = *pair.runs_on("VIP");
    pair.lose(active);
    pair.advance(15s);
    CHECK(pair.runs_on("VIP") == (active == n1 ? n4 : n1));
  }
  SECTION("who is off and not in the list any more keeps nobody from starting") {
    list = "server1,\nserver4,\n";
    pair.advance(61s);
    pair.lose(n4);
    pair.node(n4).running.clear();
    pair.advance(15s);
    REQUIRE(pair.runs_on("VIP") == n1);
    list = "server1,\n";
    pair.restart(n1);
    pair.alone(n1);
    pair.node(n1).running["VIP"] = false;
    pair.advance(30s);
    CHECK(pair.runs_on("VIP") == n1);
  }
  SECTION("it is asked on while a node is to be fenced that it does not know") {
    pair.lose(n4);
    pair.advance(200s, 500ms);
    REQUIRE(pair.powered_off.empty());
    list = "server1,\nserver4,\n";
    pair.advance(130s, 500ms);
    CHECK(pair.powered_off.contains(n4));
  }
  SECTION("nobody believes it that a machine is off which it does not know") {
    pair.lose(n4);
    pair.advance(30s);
    CHECK(pair.node(n1).fence_calls.empty());
    CHECK_FALSE(pair.state(n1).nodes.at(n4).evidence);
  }
  SECTION("an empty list says nothing") {
    REQUIRE_FALSE(pair.edit(n1, {DeleteObjects{{"VIP"}, false}}).error);
    list.clear();
    device.id = "second";
    REQUIRE_FALSE(pair.edit(n1, {CreateDevice{device}, CreateResource{primitive("web"), std::nullopt}}).error);
    pair.advance(2s);
    CHECK(pair.runs_on("web"));
  }
}

TEST_CASE("devices: a member that joins is told the others' proofs and tells its own", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.lose(n4);
  pair.advance(10s);
  pair.boot(n4, "second boot");
  pair.meet();
  CHECK(health(pair.node(n1).core->view(pair.now, {}), n4)->healthy);
  CHECK(health(pair.node(n4).core->view(pair.now, {}), n1)->healthy);
}

TEST_CASE("devices: nothing starts before a device has answered once, after that its silence stops nothing",
          "[node][S18]") {
  Pair pair;
  pair.fence_works = false;
  pair.meet();
  pair.tutorial();
  pair.advance(5s);
  CHECK_FALSE(pair.runs_on("VIP"));
  CHECK_FALSE(pair.state(n1).devices.at("vmfence").verified);
  pair.fence_works = true;
  pair.advance(9s);  // asked again after 2, 4, 8 s, not after a minute
  REQUIRE(pair.runs_on("VIP"));
  CHECK(pair.node(n1).disk.verified_devices == std::vector<ObjectId>{"vmfence"});
  CHECK(pair.node(n4).disk.verified_devices == std::vector<ObjectId>{"vmfence"});
  pair.fence_works = false;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("later"), std::nullopt}}).error);
  pair.advance(61s);
  CHECK(pair.runs_on("later"));
}

TEST_CASE("devices: once verified is remembered over a power cut of both nodes, and forgotten with the device",
          "[node][S18]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  SECTION("both boot while the fence host is away") {
    pair.fence_works = false;
    pair.lose(n4);
    pair.node(n1).up = false;
    pair.boot(n1, "next1");
    pair.boot(n4, "next4");
    pair.meet();
    pair.advance(5s);
    CHECK(pair.runs_on("VIP"));
  }
  SECTION("a device of the same name begins anew") {
    pair.fence_works = false;
    AdminRequest request;
    request.confirmed = true;  // nothing could be started any more
    request.body = std::vector<ConfigEdit>{DeleteObjects{{"vmfence"}, true}};
    const auto client = pair.ask(n1, std::move(request));
    REQUIRE_FALSE(pair.node(n1).answers.at(client).error);
    pair.advance(1s);
    CHECK(pair.node(n4).disk.verified_devices.empty());
    CHECK(pair.state(n4).devices.empty());
  }
}

TEST_CASE("devices: that one was deleted reaches a disk that refused it: the next one of its name has to answer",
          "[node][S18]") {
  Serving pair;
  const NodeId stays = pair.other;
  pair.fence_works = false;
  pair.node(stays).disk_slow = true;
  AdminRequest request;
  request.confirmed = true;
  request.body = std::vector<ConfigEdit>{DeleteObjects{{"vmfence"}, true}};
  const auto client = pair.ask(stays, std::move(request));
  pair.flush_disk(stays);  // prepared there; marker and ledger come next
  pair.run();
  pair.node(stays).disk_fails = true;
  pair.flush_disk(stays);
  pair.node(stays).disk_slow = pair.node(stays).disk_fails = false;
  pair.advance(3s);
  REQUIRE_FALSE(pair.node(stays).answers.at(client).error);
  CHECK(pair.node(stays).disk.verified_devices.empty());
  FenceDevice anew;
  anew.id = "vmfence";
  anew.agent = "fence_xvm";
  REQUIRE_FALSE(pair.edit(stays, {CreateDevice{anew}}).error);
  pair.restart(stays);
  CHECK(fencing_missing(pair.node(stays).core->committed().config, pair.state(stays)));
}

TEST_CASE("devices: one management controller that is configured for both nodes fails its check and is never used",
          "[node][S18]") {
  Serving pair;
  int power_offs = 0;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.agent != "fence_ipmilan") return std::nullopt;
    if (call.action == "off") ++power_offs;
    return std::pair{0, std::string{"<parameter name='port_as_ip'/><action name='off'/>"}};
  };
  const FenceDevice board{"board", "fence_ipmilan", {{"ip", "192.0.2.1"}}, {}, {{"priority", "10"}}};
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{board}}).error);
  pair.advance(1s);
  const DeviceSeen& seen = pair.state(n4).devices.at("board").seen.at(n1);
  CHECK_FALSE(seen.healthy);
  CHECK_THAT(seen.detail, Catch::Contains("controls one machine"));
  pair.lose(pair.other);
  pair.advance(1s);
  CHECK(power_offs == 0);
  CHECK(pair.powered_off.contains(pair.other));
}

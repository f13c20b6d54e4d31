// SPDX-License-Identifier: Apache-2.0
// Which host runs each node, and what is said when it does not answer.
#include <algorithm>

#include "core/base/concat.hpp"
#include "core/message/silent_host.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

constexpr const char* other_host_says = "The host 10.0.0.1 knows no domain \"vm4\", or its groups hide it.";
constexpr const char* fourth_is_silent = "the host fd00::4 of server4 does not answer";

/// While `fence_error` is set, server1 gets it for every call about server4.
struct HostedPair : Serving {
  HostedPair() {
    device_answers = [this](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
      const auto plug = call.parameters.find("plug");
      if (plug == call.parameters.end()) return std::nullopt;
      if (plug->second == "vm4" && !fence_error.empty()) return std::pair{1, std::string{}};
      if (call.action != "status" || powered_off.contains(plugs.at(plug->second))) return std::nullopt;
      return std::pair{0, concat("Status: ON\nHost address: ", hosts.at(plug->second), "\n")};
    };
    check_again();
  }
  void check_again() { advance(63s, 500ms); }
  ClusterView view(NodeId viewer = n1) { return node(viewer).core->view(now, {}); }
  std::string host(NodeId viewer, NodeId of) {
    const ClusterView seen = view(viewer);
    const NodeHost* found = host_of(seen, of);
    return found == nullptr ? "unknown" : found->address + (found->silent ? " silent" : "");
  }
  std::string fault(NodeId viewer) {
    const std::vector<DeviceHealth> devices = view(viewer).devices;
    return std::ranges::find(devices, n1, &DeviceHealth::node)->detail;
  }
  bool has_told(std::string_view words) {
    return std::ranges::any_of(node(n1).core->events(0), [&](const auto& event) { return event.text.contains(words); });
  }
  std::map<std::string, std::string> hosts{{"vm1", "10.0.0.1"}, {"vm4", "fd00::4"}};
};

}  // namespace

TEST_CASE_METHOD(HostedPair, "known hosts: both nodes know both, and follow a migration", "[node]") {
  for (const char* address : {"fd00::4", "10.0.0.1"}) {
    hosts["vm4"] = address;
    check_again();
    for (const NodeId viewer : {n1, n4}) {
      CHECK(host(viewer, n1) == "10.0.0.1");
      CHECK(host(viewer, n4) == address);
    }
    CHECK(node(n1).disk.verified_devices.size() == 2);  // vmfence, and one host
  }
  const int writes = node(n1).asked_to_write;
  check_again();
  CHECK(node(n1).asked_to_write == writes);
}

TEST_CASE_METHOD(HostedPair, "known hosts: a check that fails names the host only if that is silent", "[node]") {
  const auto [error, shown, explained] = GENERATE(table<std::string, std::string, std::string>(
      {{other_host_says, "fd00::4 silent", fourth_is_silent},
       {"No host called back within 30 s", "fd00::4 silent",
        concat(fourth_is_silent, ": No host called back within 30 s")},
       {"Unable to connect to the host fd00::4", "fd00::4 silent",
        concat(fourth_is_silent, ": Unable to connect to the host fd00::4")},
       {"The host fd00::4 rejected the request", "fd00::4", ""},
       {"The host fd00::4 knows no domain \"vm4\"", "unknown", ""},
       {concat(other_host_says, " The host fd00::4 says the same."), "unknown", ""}}));
  fence_error = error;
  check_again();
  for (const NodeId viewer : {n1, n4}) {
    CHECK(host(viewer, n4) == shown);
    CHECK(fault(viewer) == (explained.empty() ? error : explained));
  }
  fence_error.clear();
  check_again();
  CHECK(host(n4, n4) == "fd00::4");
}

TEST_CASE_METHOD(HostedPair, "known hosts: a fencing names the dead host, also after a reboot", "[node]") {
  fence_error = other_host_says;
  lose(n4);
  if (GENERATE(false, true)) {
    boot(n1, node(n1).boot + "+");
    alone(n1);
  }
  advance(200s, 500ms);
  CHECK(host(n1, n4) == "fd00::4 silent");
  REQUIRE(view().fencing.size() == 1);
  CHECK(view().fencing.front().has_failed);
  CHECK(view().fencing.front().last_error == fourth_is_silent);
  CHECK(state(n1).fencing.back().detail == fourth_is_silent);
  CHECK_FALSE(has_told("knows no domain"));

  REQUIRE_FALSE(act(n1, ConfirmFenced{n4}).error);
  CHECK(has_told("cancelled: an administrator has confirmed that it is off"));
  CHECK_FALSE(has_told("the cause is gone"));
}

TEST_CASE_METHOD(HostedPair, "known hosts: the answer of another host does not hide a dead one", "[node]") {
  fence_error = other_host_says;
  lose(n4);
  advance(20s, 500ms);
  const AdminReply asked = act(n1, AskPowerState{n4});
  CHECK(asked.notes == std::vector{concat("vmfence gave no power state of vm4: ", fourth_is_silent)});
  SECTION("after a confirmation") {
    REQUIRE_FALSE(act(n1, ConfirmFenced{n4}).error);
  }
  SECTION("on a node that has started alone") {
    boot(n1, node(n1).boot + "+");
    alone(n1);
    advance(5s);
    CHECK(host(n1, n4) == "fd00::4 silent");
  }
  check_again();
  CHECK(host(n1, n4) == "fd00::4 silent");
  fence_error.clear();
  check_again();
  CHECK(host(n1, n4) == "fd00::4");
}

TEST_CASE_METHOD(HostedPair, "known hosts: a test that nobody answers names the host at once", "[node]") {
  device_answers = [](NodeId, const RunFenceAgent& call) {
    return call.action == "metadata" ? std::nullopt : std::optional{std::pair{1, std::string{}}};
  };
  fence_error = "No host called back within 4 s";
  act(n1, TryDevice{*view().effective.device("vmfence")});
  CHECK(host(n1, n4) == "fd00::4 silent");
}

TEST_CASE_METHOD(HostedPair, "known hosts: a changed device has to find the host anew", "[node]") {
  fence_error = other_host_says;
  REQUIRE_FALSE(edit(n1, {UpdateResource{"vmfence", {{"ipport", "1300"}}, {}, {}}}).error);
  advance(3s);
  CHECK(host(n1, n4) == "unknown");
  CHECK(fault(n1) == other_host_says);
  CHECK(std::ranges::none_of(node(n1).disk.verified_devices, [](const auto& id) { return id.starts_with("host-"); }));
}

TEST_CASE_METHOD(HostedPair, "known hosts: a fencing has not failed while a level is left", "[node]") {
  const FenceDevice second{"pdu", "fence_rack", {{"pcmk_host_map", "server4:a"}, {"pcmk_delay_base", "3s"}}, {}, {}};
  hosts["a"] = "";
  plugs["a"] = n4;
  REQUIRE_FALSE(edit(n1, {CreateDevice{second}, AddLevel{{n4, 1, {"vmfence"}}}, AddLevel{{n4, 2, {"pdu"}}}}).error);
  advance(3s);
  fence_error = other_host_says;
  lose(n4);
  bool has_erred = false;
  for (int step = 0; step < 600 && !state(n1).node(n4).evidence; ++step) {
    advance(100ms);
    for (const FencingProgress& progress : view().fencing) {
      has_erred = has_erred || !progress.last_error.empty();
      REQUIRE_FALSE(progress.has_failed);
    }
  }
  CHECK(has_erred);
  CHECK(state(n1).node(n4).evidence);
}

}  // namespace duet::test

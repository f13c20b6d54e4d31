// SPDX-License-Identifier: Apache-2.0
// Notices of the host (S4(g)): they make a node ask, and nothing but "off" makes it act.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// Serving, with a device that has notice=yes.
struct Noticed : Serving {
  Noticed() : vm{active == n1 ? "vm1" : "vm4"} {
    REQUIRE_FALSE(edit(n1, {UpdateResource{"vmfence", {{"notice", "yes"}}, {}, {}}}).error);
    advance(2s);
    node(other).fence_calls.clear();
  }
  /// Power is gone; corosync has not seen it yet: the token is lost, and nothing comes back.
  void cut() {
    powered_off.insert(active);
    node(active).up = false;
    node(active).running.clear();
    wire_cut = true;
  }
  void notice(const std::string& domain) {
    step(other, HostNoticed{{.how = xvm::MachineEnd::crashed, .domain = domain}});
    run();
  }
  [[nodiscard]] std::int64_t questions() {
    const auto& calls = node(other).fence_calls;
    return std::count(calls.begin(), calls.end(), "status " + vm);
  }
  std::string vm;
};

}  // namespace

TEST_CASE("notice: a machine that has ended is fenced and taken over from at once", "[node][S4][L1]") {
  Noticed pair;
  pair.cut();
  pair.notice(pair.vm);
  CHECK(pair.node(pair.other).fence_calls ==
        std::vector<std::string>{"status " + pair.vm, "off " + pair.vm, "status " + pair.vm, "on " + pair.vm});
  CHECK(pair.runs_on("haproxy") == pair.other);
  SECTION("when corosync follows, nothing moves again") {
    const auto operations = pair.node(pair.other).operations;
    pair.wire_cut = false;
    pair.lose(pair.active);
    pair.advance(10s);
    CHECK(pair.node(pair.other).operations == operations);
    CHECK(pair.node(pair.other).fence_calls.size() == 4);
  }
}

TEST_CASE("notice: a machine that runs is not touched, whoever says that it has ended", "[node][S4]") {
  Noticed pair;
  pair.wire_cut = GENERATE(false, true);
  pair.notice(pair.vm);
  CHECK(pair.node(pair.other).fence_calls == std::vector<std::string>{"status " + pair.vm});
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("notice: a device that calls a living machine off is not believed", "[node][S4]") {
  Noticed pair;
  pair.fence_is_slow = true;  // corosync answers first
  pair.notice(pair.vm);
  pair.powered_off.insert(pair.active);  // as its wrong host map has it
  pair.answer_fencing();
  pair.advance(1s);
  CHECK(pair.questions() == 1);
  CHECK(pair.node(pair.other).fence_calls.size() == 1);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("notice: nor if only duetd is away there: corosync goes on", "[node][S1][S4]") {
  Noticed pair;
  pair.lose(pair.active, LeaveReason::process_down);
  pair.fence_is_slow = true;
  pair.notice(pair.vm);
  pair.powered_off.insert(pair.active);
  pair.answer_fencing();
  pair.advance(1s);
  CHECK(pair.questions() == 1);
  CHECK(pair.node(pair.other).fence_calls.size() == 1);
}

TEST_CASE("notice: who could not act on it does not strike the machine that was started since", "[node][S4]") {
  Noticed pair;
  pair.survivor_is_quorate = false;
  pair.lose(pair.active);
  pair.powered_off.insert(pair.active);
  pair.notice(pair.vm);
  CHECK(pair.questions() == 1);
  pair.advance(5s);
  pair.powered_off.erase(pair.active);
  pair.step(pair.other, QuorumChanged{true, false, {n1, n4}});  // its duetd is still to come
  pair.advance(5s);
  CHECK_FALSE(pair.powered_off.contains(pair.active));
}

TEST_CASE("notice: it is the cause of one fencing, and not of a second one when that was cancelled", "[node][S4]") {
  Noticed pair;
  pair.cut();
  pair.fence_is_slow = true;
  pair.notice(pair.vm);
  pair.answer_fencing();  // it is off
  pair.answer_fencing();  // switched off
  pair.powered_off.erase(pair.active);
  pair.answer_fencing();  // it is on again
  const auto& calls = pair.node(pair.other).fence_calls;
  REQUIRE(std::ranges::count(calls, "off " + pair.vm) == 1);
  for (const bool quorate : {false, true}) {
    pair.step(pair.other, QuorumChanged{quorate, false, {n1, n4}});
    pair.run();
  }
  CHECK(std::ranges::count(calls, "off " + pair.vm) == 1);
}

TEST_CASE("notice: beside a fencing for the loss, it does not strike the machine that returns", "[node][S4]") {
  Noticed pair;
  pair.device_answers = [](NodeId, const RunFenceAgent& call) {
    return call.action == "off" ? std::optional{std::pair{1, std::string{}}} : std::nullopt;
  };
  pair.fence_is_slow = true;
  pair.lose(pair.active);
  pair.powered_off.insert(pair.active);
  pair.notice(pair.vm);
  pair.fence_is_slow = false;
  pair.answer_fencing();  // first the question of the wait, then that of the notice
  pair.powered_off.erase(pair.active);
  pair.advance(3s);
  const auto& calls = pair.node(pair.other).fence_calls;
  REQUIRE(std::ranges::count(calls, "off " + pair.vm) == 1);
  pair.step(pair.other, QuorumChanged{true, false, {n1, n4}});  // its duetd is still to come
  pair.advance(1s);
  CHECK(std::ranges::count(calls, "off " + pair.vm) == 1);
}

TEST_CASE("notice: ten thousand of them lead to one question a second", "[node][S15][PM5]") {
  Noticed pair;
  for (int i = 0; i < 100; ++i) {
    for (int j = 0; j < 100; ++j) pair.notice(pair.vm);
    pair.now = pair.now + 20ms;
  }
  CHECK(pair.questions() <= 3);
  SECTION("and the true one among them is not lost") {
    pair.cut();
    pair.notice(pair.vm);
    pair.advance(1s);
    CHECK(pair.runs_on("haproxy") == pair.other);
  }
}

TEST_CASE("notice: about another machine, or from a host that nobody follows, it leads to nothing", "[node][S4]") {
  Noticed pair;
  pair.notice("vm7");
  pair.notice(pair.active == n1 ? "vm4" : "vm1");  // ourselves
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"vmfence", {{"notice", ""}}, {}, {}}}).error);
  pair.notice(pair.vm);
  CHECK(pair.questions() == 0);
}

TEST_CASE("notice: a node that has left in order is not fenced when its machine ends", "[node][S4]") {
  Noticed pair;
  pair.step(pair.active, StopWanted{});
  pair.run();
  pair.advance(2s);
  pair.node(pair.other).fence_calls.clear();
  pair.powered_off.insert(pair.active);
  pair.notice(pair.vm);
  pair.advance(2s);
  CHECK(pair.node(pair.other).fence_calls.empty());
}

TEST_CASE("notice: it ends the wait of the node that is not favoured", "[node][S5]") {
  Noticed pair;
  pair.lose(pair.active);
  pair.advance(100ms);
  CHECK_FALSE(pair.powered_off.contains(pair.active));
  pair.powered_off.insert(pair.active);
  pair.notice(pair.vm);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("notice: a node with two supplies is off when both are", "[node][S4][S7]") {
  Noticed pair;
  FenceDevice second;
  second.id = "second";
  second.agent = "fence_pve";
  second.parameters = {{"pcmk_host_map", "server1:pdu1;server4:pdu4"}};
  REQUIRE_FALSE(
      pair.edit(n1, {CreateDevice{second}, AddLevel{FenceLevel{pair.active, 1, {"vmfence", "second"}}}}).error);
  pair.powered_off.insert(pair.active);  // by the first
  bool second_is_on = true;
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    const auto plug = call.parameters.find("plug");
    const bool of_second = plug != call.parameters.end() && plug->second.starts_with("pdu");
    if (!of_second) return std::nullopt;
    return std::pair{call.action == "status" && !second_is_on ? 2 : 0, std::string{}};
  };
  pair.wire_cut = true;
  pair.notice(pair.vm);
  CHECK(pair.node(pair.other).fence_calls == std::vector<std::string>{"status " + pair.vm});
  second_is_on = false;
  pair.now = pair.now + 1s;
  pair.notice(pair.vm);
  CHECK(std::count(pair.node(pair.other).fence_calls.begin(), pair.node(pair.other).fence_calls.end(),
                   "off " + pair.vm) == 1);
}

TEST_CASE("notice: an answer that has waited while this node stood still is no cause", "[node][S4][S12]") {
  Noticed pair;
  pair.cut();
  pair.fence_is_slow = true;
  pair.notice(pair.vm);
  pair.now = pair.now + 18s;  // time enough to boot
  pair.fence_is_slow = false;
  pair.wire_cut = false;
  pair.answer_fencing();
  pair.advance(500ms);
  CHECK(pair.node(pair.other).fence_calls == std::vector<std::string>{"status " + pair.vm});
}

// SPDX-License-Identifier: Apache-2.0
// Causes: the closed list of S4, who is favoured, what ends a cause.
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("fencing: a lost node is powered off, verified, then its group taken over, then it is switched on",
          "[node][S1][L1]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active);
  pair.advance(10s);
  const std::string vm = active == n1 ? "vm1" : "vm4";
  const auto& calls = pair.node(other).fence_calls;
  const auto off = std::find(calls.begin(), calls.end(), "off " + vm);
  REQUIRE(off != calls.end());
  CHECK(std::find(off, calls.end(), "status " + vm) != calls.end());
  CHECK(std::find(off, calls.end(), "on " + vm) != calls.end());
  CHECK(pair.runs_on("haproxy") == other);
}

TEST_CASE("fencing: the node that serves goes at once, the other one waits", "[node][S5]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  SECTION("the serving node lost the idle one") {
    pair.lose(other);
    CHECK(pair.powered_off.contains(other));
  }
  SECTION("the idle node lost the serving one, which still has power") {
    pair.lose(active);
    pair.advance(4s);
    CHECK_FALSE(pair.powered_off.contains(active));
    pair.advance(2s);
    CHECK(pair.powered_off.contains(active));
  }
  SECTION("the idle node lost the serving one, which is off") {
    pair.powered_off.insert(active);
    pair.lose(active);
    CHECK(std::count(pair.node(other).fence_calls.begin(), pair.node(other).fence_calls.end(),
                     active == n1 ? "off vm1" : "off vm4") == 1);
  }
}

TEST_CASE("fencing: who has taken over the services goes first when the other node is known to have heard of it",
          "[node][S5]") {
  Serving pair;
  const auto [before, now] = std::pair{pair.active, pair.other};
  REQUIRE_FALSE(pair.edit(now, {SetNodeAttributes{{before}, {{"standby", "on"}}}}).error);
  REQUIRE(pair.runs_on("haproxy") == now);
  SECTION("right after the move neither can be sure of a place") {
    const NodeId lost = GENERATE(n1, n4);
    pair.lose(lost);
    pair.advance(9s);
    CHECK(pair.powered_off.empty());
    pair.advance(7s);
    CHECK(pair.powered_off.contains(lost));
  }
  SECTION("some ticks later the one that serves goes at once") {
    pair.advance(3s);
    pair.lose(before);
    CHECK(pair.powered_off.contains(before));
  }
}

TEST_CASE("fencing: timers that are late do not prolong the delay", "[node][S12][L9]") {
  Serving pair;
  const NodeId other = pair.other;
  pair.lose(pair.active);
  const Instant lost = pair.now;
  while (!pair.powered_off.contains(pair.active) && pair.now < lost + 10s) {
    const auto due = pair.node(other).core->next_wakeup();
    REQUIRE(due);
    CHECK(*due - pair.now <= 500ms);  // what lies between two turns is far from the pause that makes orders void
    pair.now = *due + 20ms;
    pair.step(other, TimePassed{});
    pair.now = pair.now + 1ms;  // the stream brings its own tick back
    pair.run();
  }
  CHECK(pair.now - lost < 5100ms);
}

TEST_CASE("fencing: impossible fencing takes nothing over, is retried for ever and shown", "[node][S1][L5]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.fence_works = false;
  pair.lose(active);
  pair.advance(300s, 500ms);
  CHECK(pair.runs_on("VIP") != other);
  const ClusterView view = pair.node(other).core->view(pair.now, {});
  REQUIRE(view.fencing.size() == 1);
  CHECK(view.fencing[0].attempts > 5);
  pair.fence_works = true;
  pair.advance(61s);
  CHECK(pair.runs_on("VIP") == other);
}

TEST_CASE("fencing: a peer that is back before the delay ends is not fenced", "[node][S4][F41]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active);
  pair.node(active).up = true;
  pair.advance(3s);
  pair.step(active, ViewChanged{99, {active}, {{other, LeaveReason::node_down}}, {}});
  pair.node(active).core = nullptr;
  pair.restart(active);
  pair.meet();
  pair.advance(10s);
  CHECK_FALSE(pair.powered_off.contains(active));
  CHECK(pair.runs_on("VIP") == active);
}

TEST_CASE("fencing: while the stream stands still, silence says nothing about the peer's duetd", "[node][S4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active, LeaveReason::process_down);
  pair.advance(28s);
  pair.wire_cut = true;
  pair.advance(5s);
  CHECK(pair.node(other).fence_calls.empty());
  pair.wire_cut = false;
  pair.advance(28s);
  CHECK(pair.node(other).fence_calls.empty());
  pair.advance(15s);
  CHECK_FALSE(pair.node(other).fence_calls.empty());
}

TEST_CASE("fencing: after the stream stood still, the peer's silence counts anew", "[node][S4]") {
  Serving pair;
  pair.wire_cut = true;
  pair.advance(31s);
  pair.wire_cut = false;
  pair.advance(3s);
  for (const NodeId id : {n1, n4}) {
    for (const std::string& call : pair.node(id).fence_calls) CHECK(call.starts_with("status "));
  }
}

TEST_CASE("fencing: the victim's orderly leave while it is switched off takes no cause away", "[node][S4][L4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.fence_is_slow = true;
  pair.node(active).next_exit["haproxy stop"] = 1;
  static_cast<void>(pair.edit(other, {SetNodeAttributes{{active}, {{"standby", "on"}}}}));
  pair.advance(1s);
  REQUIRE(std::ranges::count(pair.node(other).fence_calls, active == n1 ? "off vm1" : "off vm4") == 1);
  const auto calls = pair.node(other).fence_calls.size();
  pair.lose(active, LeaveReason::leave);
  pair.advance(1s);
  CHECK(pair.node(other).fence_calls.size() == calls);  // the same request goes on
  pair.fence_is_slow = false;
  pair.answer_fencing();
  pair.advance(1s);
  CHECK(pair.runs_on("haproxy") == other);
}

TEST_CASE("fencing: with stonith-enabled=false a lost peer counts as down, but no solo epoch is opened",
          "[node][S18]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  static_cast<void>(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}));
  const NodeId active = *pair.runs_on("VIP");
  const NodeId other = active == n1 ? n4 : n1;
  pair.lose(active);
  pair.node(active).running.clear();
  pair.advance(2s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.node(other).fence_calls.empty());
  CHECK_FALSE(pair.state(other).solo);
}

/// One resource on each node, whose next stop fails.
static void stuck_on_both(Pair& pair) {
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(
      pair.edit(n1, {CreateResource{primitive("a"), std::nullopt}, CreateResource{primitive("b"), std::nullopt},
                     AddLocation{{"la", "a", n1, Score::infinity()}}, AddLocation{{"lb", "b", n4, Score::infinity()}}})
          .error);
  pair.advance(1s);
  REQUIRE(pair.runs_on("a") == n1);
  REQUIRE(pair.runs_on("b") == n4);
  pair.node(n1).next_exit["a stop"] = 1;
  pair.node(n4).next_exit["b stop"] = 1;
}

static void stop_both(Pair& pair) {
  static_cast<void>(pair.edit(n1, {UpdateResource{"a", {}, {{"target-role", "Stopped"}}, {}},
                                   UpdateResource{"b", {}, {{"target-role", "Stopped"}}, {}}}));
}

static auto offs(Pair& pair, NodeId by) {
  return std::ranges::count_if(pair.node(by).fence_calls,
                               [](const std::string& call) { return call.starts_with("off "); });
}

TEST_CASE("fencing: stops that fail on both nodes have one of them switched off, not both", "[node][S5]") {
  Pair pair;
  stuck_on_both(pair);
  pair.fence_is_slow = true;
  stop_both(pair);
  pair.advance(1s);
  CHECK(offs(pair, n1) + offs(pair, n4) == 1);
}

TEST_CASE("fencing: when stops fail on both nodes right after they have met, one shoots a delay before the other",
          "[node][S5]") {
  Pair pair;
  stuck_on_both(pair);
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  pair.fence_works = false;  // both live, to show when each would have shot
  stop_both(pair);
  std::map<NodeId, Instant> shot;
  for (const Instant end = pair.now + 30s; pair.now < end; pair.advance(100ms)) {
    for (const NodeId id : {n1, n4}) {
      if (offs(pair, id) > 0) shot.try_emplace(id, pair.now);
    }
  }
  REQUIRE(shot.size() == 2);
  CHECK(std::chrono::abs(shot.at(n1) - shot.at(n4)) >= 5s);
}

TEST_CASE("fencing: a cleanup does not let a node shoot while the order against itself may be in the device",
          "[node][S5]") {
  Pair pair;
  stuck_on_both(pair);
  pair.lose(n4, LeaveReason::process_down);
  pair.restart(n4);
  pair.meet();
  pair.fence_is_slow = true;
  stop_both(pair);
  for (int i = 0; i < 200 && offs(pair, n1) == 0; ++i) {
    pair.answer_fencing();
    pair.advance(100ms);
  }
  REQUIRE(offs(pair, n1) == 1);
  REQUIRE_FALSE(pair.act(n4, CleanupResource{std::nullopt, n4, false, false}).error);
  pair.advance(2s);
  CHECK(offs(pair, n4) == 0);
}

TEST_CASE("fencing: what an administrator was told has failed does not strike later", "[node][S4][S21]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"maintenance", "true"}}}}).error);
  pair.lose(pair.active, LeaveReason::process_down);
  pair.fence_works = false;
  REQUIRE(pair.act(pair.other, FenceNode{pair.active, FenceAction::reboot}).error);
  pair.fence_works = true;
  pair.advance(200s);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("fencing: an administrator's request ends at the hello of the next boot, also if no join follows",
          "[node][S8]") {
  Serving pair;
  pair.fence_is_slow = true;
  AdminRequest request;
  request.body = ClusterAction{FenceNode{pair.other, FenceAction::reboot}};
  pair.ask(pair.active, request);
  pair.lose(pair.other);
  std::optional<StreamMessage> hello;
  pair.spy = [&](const StreamMessage& message) {
    if (message.sender == pair.other && std::holds_alternative<Hello>(message.body)) hello = message;
  };
  pair.wire_cut = true;
  pair.boot(pair.other, "again");
  pair.meet();
  REQUIRE(hello);
  pair.step(pair.active, Delivered{*hello});
  pair.wire_cut = false;
  pair.lose(pair.other, LeaveReason::process_down);
  pair.answer_fencing();
  pair.advance(5s);
  const auto by_request = [](const std::string& line) {
    return line.ends_with("fenced: an administrator asked for it");
  };
  CHECK(std::ranges::count_if(pair.node(pair.active).log, by_request) == 1);
}

TEST_CASE("fencing: the supply of a node that is to stay off is not switched on after an administrator's word",
          "[node][S7]") {
  Serving pair;
  FenceDevice second;
  second.id = "second";
  second.agent = "fence_apc";
  second.parameters = {{"pcmk_host_map", "server1:pdu1;server4:pdu4"}};
  REQUIRE_FALSE(pair.edit(n1, {CreateDevice{second}, AddLevel{FenceLevel{pair.other, 1, {"vmfence", "second"}}},
                               SetAttributes{AttributeScope::properties, {{"stonith-action", "off"}}}})
                    .error);
  pair.advance(3s);
  pair.fence_is_slow = true;
  pair.lose(pair.other);
  pair.answer_fencing();
  REQUIRE(pair.powered_off.contains(pair.other));  // by the first supply
  REQUIRE_FALSE(pair.act(pair.active, ConfirmFenced{pair.other}).error);
  pair.fence_is_slow = false;
  pair.answer_fencing();
  pair.advance(60s);
  CHECK(std::ranges::none_of(pair.node(pair.active).fence_calls,
                             [](const std::string& call) { return call.starts_with("on "); }));
}

TEST_CASE("fencing: nobody joins beside a fence agent that has outlived its duet-execd", "[node][S8]") {
  Serving pair;
  pair.advance(3s);
  pair.fence_is_slow = true;
  pair.lose(pair.other);
  REQUIRE(offs(pair, pair.active) == 1);
  pair.step(pair.active, ExecLost{});
  pair.boot(pair.other, "again");
  pair.meet();
  CHECK(pair.state(pair.active).nodes.at(pair.other).membership == Membership::present);
  pair.step(pair.active, ExecConnected{{1, BootId{pair.node(pair.active).boot}, 1, {}}});
  pair.advance(1s);
  CHECK(pair.state(pair.active).nodes.at(pair.other).membership == Membership::joined);
}

TEST_CASE("fencing: a node in maintenance whose machine is there is not fenced by a new duetd either", "[node][S11]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"maintenance", "true"}}}}).error);
  pair.lose(pair.active, LeaveReason::process_down);
  pair.restart(pair.other);
  pair.alone(pair.other);
  pair.step(pair.other, QuorumChanged{true, false, {n1, n4}});
  pair.advance(150s);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("fencing: a silent duetd is not tried again while nobody could hear it come back", "[node][S4]") {
  Serving pair;
  pair.fence_works = false;
  pair.lose(pair.active, LeaveReason::process_down);
  pair.advance(45s);
  const auto& calls = pair.node(pair.other).fence_calls;
  REQUIRE_FALSE(calls.empty());
  pair.wire_cut = true;
  pair.advance(3s);
  const std::size_t before = calls.size();
  pair.advance(70s);
  CHECK(calls.size() == before);
  pair.wire_cut = false;
  pair.fence_works = true;
  pair.advance(45s);
  CHECK(pair.powered_off.contains(pair.active));
}

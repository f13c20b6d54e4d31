// SPDX-License-Identifier: Apache-2.0
// Whatever holds a node up, it does not shoot in the other one's turn (S5).
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

constexpr Duration detection = 2s;

/// n1 serves and is favoured. Each test looks at one of the two; the other one only runs, and is never switched off.
struct Race : Pair {
  explicit Race(Duration vote_wait = 0s) {
    transport.vote_wait = vote_wait;
    transport.gives_up_after = detection;
    restart(n1);
    restart(n4);
    meet();
    tutorial();
    REQUIRE_FALSE(act(n1, MoveResource{"hagroup", n1}).error);
    advance(3s);
  }
  /// `id` is told of the cut, so much later than corosync's times say.
  void cut(NodeId id, Duration late = 0s) {
    wire_cut = true;
    advance(detection + late);
    wire_cut = false;
    told = now;
    lose(id == n1 ? n4 : n1);
  }
  /// Whole seconds from the loss to its first "off".
  std::int64_t shoots(NodeId id) {
    const auto off = [](const std::string& call) { return call.starts_with("off "); };
    while (std::ranges::none_of(node(id).fence_calls, off) && now < told + 100s) advance(100ms);
    return (now - told) / 1s;
  }
  /// Both keep sending, but only `id` receives.
  void stall_peer_of(NodeId id, Duration length) {
    wire_cut = true;
    std::vector<StreamMessage> sent;
    spy = [&](const StreamMessage& message) { sent.push_back(message); };
    for (told = now + length; now < told; advance(100ms)) {
      for (const StreamMessage& message : std::exchange(sent, {})) {
        step(id, Delivered{message});
        if (message.sender != id) behind_the_gap.push_back(message);
      }
    }
    spy = [](const StreamMessage&) {};
    wire_cut = false;
  }
  bool reports_stall(NodeId id) {
    return std::ranges::any_of(warning_texts(node(id).core->view(now, {})), [](const std::string& text) {
      return text.starts_with("corosync's ring is stalled: no message reaches server4");
    });
  }
  void stand_still(Duration length) {
    now = now + length;
    advance(100ms);
  }
  void reconnect_execd(NodeId id) { step(id, ExecConnected{{1, BootId{node(id).boot}, node(id).starts, {}}}); }
  Instant told;
  std::vector<StreamMessage> behind_the_gap;
};

}  // namespace

TEST_CASE("turns: the favoured node is first, the other one a delay later", "[node][S5]") {
  const auto [id, turn] = GENERATE(std::pair{n1, 0}, std::pair{n4, 5});
  Race race;
  race.cut(id);
  CHECK(race.shoots(id) == turn);
}

TEST_CASE("turns: a node that is shutting down goes last, also if it is favoured", "[node][S5][PM32]") {
  Race race;
  race.wire_cut = true;
  race.step(n1, StopWanted{});
  SECTION("it stops its resources and leaves") {
    race.cut(n1);
    race.advance(60s);
    CHECK(race.node(n1).stopped == "");
    CHECK(std::ranges::count(race.node(n1).fence_calls, "off vm4") == 0);
  }
  SECTION("it is still there when its slot comes") {
    race.node(n1).hanging.insert("haproxy stop");
    race.cut(n1);
    CHECK(race.shoots(n1) == 30);
  }
}

TEST_CASE("turns: who is told late comes after all turns that the other one can have", "[node][S5][PM11]") {
  const auto [id, turn] = GENERATE(std::pair{n1, 20}, std::pair{n4, 15});
  Race race;
  race.cut(id, 5s);
  CHECK(race.shoots(id) == turn);
}

TEST_CASE("turns: a token that was raised meanwhile makes nobody late", "[node][L1]") {
  Race race;
  race.step(n4, DetectionChanged{detection + 10s});
  race.cut(n4, 10s);
  CHECK(race.shoots(n4) == 5);
}

TEST_CASE("turns: a wait that is interrupted ends in a turn of that node", "[node][S5][PM11]") {
  const auto [pause, turn] = GENERATE(std::pair{2, 5}, std::pair{4, 15}, std::pair{12, 25}, std::pair{60, 75});
  Race race;
  race.cut(n4);
  race.advance(2s);
  race.stand_still(pause * 1s);
  CHECK(race.shoots(n4) == turn);
}

TEST_CASE("turns: the favoured node loses its turn while its duet-execd is away", "[node][S5][PM11]") {
  Race race;
  race.step(n1, ExecLost{});
  race.cut(n1);
  race.advance(5s);
  race.reconnect_execd(n1);
  CHECK(race.shoots(n1) == 20);
}

TEST_CASE("turns: a wait that ends while duet-execd is away is not made up for at once", "[node][S5]") {
  Race race;
  race.cut(n4);
  race.advance(1s);
  race.step(n4, ExecLost{});
  race.advance(8s);
  race.reconnect_execd(n4);
  CHECK(race.shoots(n4) == 15);
}

TEST_CASE("turns: new rings of a node that stays alone do not prolong its wait", "[node][L1]") {
  Race race;
  race.cut(n4, 5s);
  for (std::uint64_t ring = 100; ring < 107; ++ring) {
    race.advance(2s);
    race.step(n4, ViewChanged{ring, {n4}, {}, {}});
  }
  CHECK(race.shoots(n4) == 15);
}

TEST_CASE("turns: a node that has seen the other one for a moment only does not go first", "[node][S5]") {
  Race race;
  race.cut(n4);
  race.step(n4, QuorumChanged{true, false, {n1, n4}});
  race.advance(1s);
  race.told = race.now;
  race.step(n4, QuorumChanged{true, false, {n4}});
  CHECK(race.shoots(n4) == 15);
}

TEST_CASE("turns: the delay of a device does not make up for that of the turns", "[node][S5]") {
  const auto [id, turn] = GENERATE(std::pair{n1, 5}, std::pair{n4, 10});
  Race race;
  REQUIRE_FALSE(race.edit(n1, {UpdateResource{"vmfence", {{"pcmk_delay_base", "server4:5s"}}, {}, {}}}).error);
  race.advance(3s);
  race.cut(id);
  CHECK(race.shoots(id) == turn);
}

TEST_CASE("turns: neither does the delay of an agent, also in a level that is reached later", "[node][S5]") {
  const bool second_level = GENERATE(false, true);
  Race race;
  REQUIRE_FALSE(
      race.edit(n1, {UpdateResource{"vmfence", {{"pcmk_host_map", "server1:vm1"}}, {}, {}},
                     CreateDevice{{"board", "fence_xvm", {{"pcmk_host_map", "server4:vm4"}, {"delay", "5"}}, {}, {}}}})
          .error);
  race.device_answers = [](NodeId, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
    if (call.agent == "fence_kdump" && call.action == "off") return std::pair{1, std::string{}};
    return std::nullopt;
  };
  if (second_level) {
    REQUIRE_FALSE(race.edit(n1, {CreateDevice{{"kdump", "fence_kdump", {}, {}, {{"priority", "1"}}}}}).error);
  }
  race.advance(3s);
  race.cut(n4);
  CHECK(race.shoots(n4) == (second_level ? 15 : 11));  // after a failure the slot from 10 s on is the lower id's
}

TEST_CASE("turns: the delay of a device that is not the first one costs nothing", "[node][L1]") {
  Race race;
  const FenceDevice spare{
      .id = "spare", .agent = "fence_xvm", .parameters = {{"pcmk_delay_max", "30s"}}, .operations = {}, .meta = {}};
  REQUIRE_FALSE(race.edit(n1, {CreateDevice{spare}}).error);
  race.advance(3s);
  race.cut(n4);
  CHECK(race.shoots(n4) == 5);
}

TEST_CASE("turns: messages that a corosync has kept while it stood still do not make its node go first", "[node][S5]") {
  Pair pair;
  pair.transport.gives_up_after = 2s;
  pair.restart(n1);
  pair.restart(n4);
  pair.meet();
  pair.tutorial();
  pair.advance(3s);
  const NodeId active = *pair.runs_on("VIP");
  const NodeId other = active == n1 ? n4 : n1;
  std::optional<StreamMessage> kept;
  pair.spy = [&](const StreamMessage& message) {
    if (!kept && message.sender == other) kept = message;
  };
  pair.wire_cut = true;
  pair.advance(7s);  // the other one has known of the loss for 5 s: its delay is over
  REQUIRE(kept);
  pair.step(active, Delivered{*kept});
  pair.wire_cut = false;
  pair.lose(other);
  pair.advance(9s);
  CHECK(pair.powered_off.empty());
  pair.advance(12s);
  CHECK(pair.powered_off.contains(other));
}

TEST_CASE("turns: own messages in a ring that quorum has not told of yet do not make a late node punctual",
          "[node][S5]") {
  Race race;
  race.node(n1).up = false;
  race.step(n4, StreamClosed{});
  race.stand_still(60s);
  race.step(n4, StreamOpened{race.transport});
  race.step(n4, QuorumChanged{true, false, {n1, n4}, 50});  // its corosync has stood still, too
  race.hear_only(n4);
  race.step(n4, ViewChanged{51, {n4}, {}, {n4}});
  race.run();
  race.told = race.now;
  race.step(n4, QuorumChanged{true, false, {n4}, 51});
  CHECK(race.shoots(n4) == 25);  // it was paused, so the order of n1 may have been held
}

TEST_CASE("turns: after a stalled ring the favoured node is first and the other one last", "[node][S5][PM24][PM26]") {
  const auto [id, turn] = GENERATE(std::pair{n1, 0}, std::pair{n4, 25});
  const NodeId receiver = GENERATE(n1, n4);
  Race race;
  race.stall_peer_of(receiver, GENERATE(4s, 20s));
  if (id != receiver) {
    for (const StreamMessage& message : race.behind_the_gap) race.step(id, Delivered{message});
  }
  race.lose(id == n1 ? n4 : n1);
  CHECK(race.shoots(id) == turn);
}

TEST_CASE("turns: both nodes report a stalled ring, and nothing of it remains after a new join", "[node][L14]") {
  Race race;
  race.stall_peer_of(n1, 3s);
  CHECK_FALSE((race.reports_stall(n1) || race.reports_stall(n4)));
  race.stall_peer_of(n1, 4s);
  CHECK((race.reports_stall(n1) && race.reports_stall(n4)));
  race.meet();
  race.advance(3s);
  CHECK_FALSE((race.reports_stall(n1) || race.reports_stall(n4)));
  race.stall_peer_of(n4, 4s);
  race.meet();
  race.advance(3s);
  race.cut(n4);
  CHECK(race.shoots(n4) == 5);
}

TEST_CASE("turns: the short wait is only for a loss that a silence came before", "[node][S5][PM25]") {
  const bool silence = GENERATE(true, false);
  Race race;
  REQUIRE_FALSE(race.edit(n1, {UpdateResource{"vmfence", {{"notice", "yes"}}, {}, {}}}).error);
  race.cut(n4, silence ? Duration{0} : -detection);
  for (const char* domain : {"vm1", "vm4"}) race.step(n4, HostNoticed{{.domain = domain, .running_in_lane = 0}});
  CHECK(race.shoots(n4) == (silence ? 0 : 5));
}

TEST_CASE("turns: the wait for the vote of a quorum device is no missed slot", "[node][L1][PM27]") {
  const auto [id, turn] = GENERATE(std::pair{n1, 0}, std::pair{n4, 5});
  Race race{30s};
  SECTION("the membership waits for it") {
    race.cut(id, 12s);
  }
  SECTION("only the quorum does") {
    race.survivor_is_quorate = false;
    race.cut(id);
    race.advance(12s);
    race.told = race.now;
    race.step(id, QuorumChanged{true, false, {id}});
  }
  SECTION("only the report of the quorum does") {
    constexpr std::uint64_t ring = 100;
    race.wire_cut = true;
    race.advance(detection);
    race.wire_cut = false;
    race.hear_only(id);
    race.step(id, ViewChanged{ring, {id}, {{id == n1 ? n4 : n1, LeaveReason::node_down}}, {}});
    race.advance(12s);
    race.told = race.now;
    race.step(id, QuorumChanged{true, false, {id}, ring});
  }
  CHECK(race.shoots(id) == turn);
}

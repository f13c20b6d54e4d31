// SPDX-License-Identifier: Apache-2.0
// The record of each move names the cause that was injected, and both nodes have it.
#include <algorithm>
#include <random>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test::moves {

struct Injected {
  MoveCause cause;
  std::string words;
};

/// A serving pair with a rule, and each way of moving its group. Every way restores the conditions for the next.
struct Moving : Serving {
  Moving() {
    change({UpdateResource{"hagroup", {}, {{"migration-threshold", "1"}}, {}},
            AddLocationRule{{"uplink", "hagroup", "pingd eq 0", Score::minus_infinity()}},
            CreateResource{primitive("follower"), std::nullopt},
            AddColocation{{"with", "follower", "hagroup", Score::infinity()}}});
  }
  void change(const std::vector<ConfigEdit>& edits, const std::string& command = "other change") {
    REQUIRE_FALSE(edit(other, edits, command).error);
    advance(2s);
  }
  void ask_for(const ClusterAction& action) {
    REQUIRE_FALSE(act(other, action).error);
    advance(2s);
  }
  std::vector<MoveRecord> records(NodeId teller, const ObjectId& service = "hagroup") {
    std::vector<MoveRecord> all;
    for (const ClusterEvent& event : node(teller).core->events(0)) {
      if (event.facts->move && event.subject == service) all.push_back(*event.facts->move);
    }
    std::ranges::sort(all, {}, &MoveRecord::key);
    return all;
  }
  void lose_and_boot(NodeId lost) {
    powered_off.insert(lost);
    node(lost).running.clear();
    lose(lost);
    advance(8s);
    boot(lost, "boot at " + std::to_string(now.since_origin().count()));
    meet();
    advance(4s);
  }
  void break_service(const ObjectId& id) {
    node(active).running[id] = false;
    step(active, ExecReplied{ResourceHint{id, "gone"}});
    advance(2s);
  }

  Injected inject(unsigned way) {
    switch (way) {
      case 0:
        lose_and_boot(active);
        return {MoveCause::fencing, "was fenced (unreachable)"};
      case 1:
        step(active, StopWanted{});
        advance(3s);
        lose_and_boot(active);
        return {MoveCause::reboot, active == n1 ? "server1" : "server4"};
      case 2:
      case 3:
        break_service(way == 2 ? "VIP" : "haproxy");
        ask_for(CleanupResource{});
        return {MoveCause::failure, way == 2 ? "VIP: it failed" : "haproxy: it failed"};
      case 4:
        for (const char* value : {"0", "1"}) {
          REQUIRE_FALSE(act(active, WriteAttribute{{AttributeKind::transient, active, "pingd"}, value}).error);
          advance(2s);
        }
        return {MoveCause::rule, "constraint uplink"};
      case 5:
        change({SetNodeAttributes{{active}, {{"standby", "on"}}}}, "node standby");
        change({SetNodeAttributes{{active}, {{"standby", ""}}}});
        return {MoveCause::command, "'node standby'"};
      case 6:
        change({AddLocation{{"wish", "hagroup", other, Score::infinity()}}}, "constraint location");
        change({DeleteConstraints{{"wish"}}});
        return {MoveCause::command, "'constraint location'"};
      default:
        ask_for(MoveResource{"hagroup", other});
        return {MoveCause::command, "it was moved"};
    }
  }
};

TEST_CASE("move log: in random runs each move has one record with the injected cause", "[node][moves]") {
  const unsigned seed = GENERATE(range(0U, 40U));
  std::mt19937 chance{seed};
  Moving pair;
  for (std::size_t round = 1; round <= 10; ++round) {
    const auto noise = chance() % 4;
    const auto way = static_cast<unsigned>(chance() % 8);
    CAPTURE(seed, round, noise, way);
    // These events move nothing, and must not be taken for the cause.
    if (noise == 0) pair.change(timeout_edit(std::to_string(40 + round) + "s"));
    if (noise == 1) pair.lose_and_boot(pair.other);
    const Injected injected = pair.inject(way);
    std::swap(pair.active, pair.other);
    REQUIRE(pair.runs_on("haproxy") == pair.active);
    for (const char* service : {"hagroup", "follower"}) {
      const std::vector<MoveRecord> records = pair.records(n1, service);
      CAPTURE(service);
      REQUIRE(records.size() == round);
      REQUIRE((records == pair.records(n4, service)));
      REQUIRE_THAT(records.back().reason.text, Catch::Contains(injected.words));
      REQUIRE(to_string(records.back().reason.cause) == to_string(injected.cause));
      REQUIRE((records.back().node == pair.active && records.back().away_ms));
    }
  }
}

TEST_CASE("move log: the time away runs from the first stop to the last start", "[node][moves]") {
  Moving pair;
  pair.node(pair.other).hanging.insert("haproxy start");
  pair.ask_for(MoveResource{"hagroup", pair.other});
  pair.advance(5s);
  CHECK(pair.records(pair.other).empty());
  pair.node(pair.other).hanging.clear();
  pair.let_go(pair.other);
  pair.advance(2s);
  CHECK(pair.records(pair.active).at(0).away_ms.value() / 1000 == 7);
}

TEST_CASE("move log: a start that fails, and the return, are two records", "[node][moves]") {
  Moving pair;
  pair.node(pair.other).next_exit[GENERATE("VIP start", "haproxy start")] = 1;
  pair.ask_for(MoveResource{"hagroup", pair.other});
  const std::vector<MoveRecord> records = pair.records(n1);
  REQUIRE(records.size() == 2);
  CHECK((records[0].reason.cause == MoveCause::command && !records[0].started));
  CHECK((records[1].reason.cause == MoveCause::failure && records[1].node == pair.active));
}

TEST_CASE("move log: a restart in place is no move, and a failback names the expiry", "[node][moves]") {
  Moving pair;
  pair.change({UpdateResource{"hagroup", {}, {{"migration-threshold", "2"}, {"failure-timeout", "30s"}}, {}},
               AddLocation{{"home", "hagroup", pair.active, Score::infinity()}}});
  pair.break_service("haproxy");
  CHECK(pair.records(n1).empty());
  pair.break_service("haproxy");
  pair.advance(40s);
  const MoveReason back = pair.records(n4).at(1).reason;
  CHECK(back.cause == MoveCause::rule);
  CHECK_THAT(back.text, Catch::Contains("failures expired"));
}

TEST_CASE("move log: a start after a disable is no move, and a move that was given up leaves no reason",
          "[node][moves]") {
  Moving pair;
  SECTION("disabled") {
    pair.change({UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}}});
    pair.change({SetNodeAttributes{{pair.active}, {{"standby", "on"}}}});
    pair.change({UpdateResource{"hagroup", {}, {{"target-role", ""}}, {}}});
    REQUIRE(pair.runs_on("VIP") == pair.other);
    CHECK(pair.records(n1).empty());
  }
  SECTION("given up") {
    pair.change({SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}});
    pair.node(pair.active).next_exit["haproxy stop"] = 1;
    pair.inject(5);
    pair.ask_for(CleanupResource{});
    REQUIRE(pair.runs_on("haproxy") == pair.active);
    pair.inject(1);
    CHECK(pair.records(n1).at(0).reason.cause == MoveCause::reboot);
  }
}

TEST_CASE_METHOD(Moving, "moves: a group without order has arrived when its slowest member has", "[node]") {
  change({UpdateResource{"hagroup", {}, {{"members-ordered", "false"}}, {}}});
  node(other).hanging = {"VIP start"};
  change({SetNodeAttributes{{active}, {{"standby", "on"}}}});
  CHECK(runs_on("haproxy") == other);
  CHECK(records(other).empty());
  node(other).hanging.clear();
  let_go(other);
  advance(2s);
  CHECK(records(other).size() == 1);
}

}  // namespace duet::test::moves

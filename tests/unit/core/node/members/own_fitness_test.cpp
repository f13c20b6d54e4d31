// SPDX-License-Identifier: Apache-2.0
// What follows on both nodes when one is alive but unfit.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct SickPair : Serving {
  bool both_know(NodeId id, Ability ability) {
    return state(n1).node(id).fitness.lacks(ability) && state(n4).node(id).fitness.lacks(ability);
  }
  void restart_duetd(NodeId id) {
    lose(id, LeaveReason::process_down);
    restart(id);
    meet();
  }
  void break_disk(NodeId id, bool hangs) { (hangs ? node(id).disk_slow : node(id).disk_fails) = true; }
  void kill_haproxy() {
    node(active).running["haproxy"] = false;
    step(active, ExecReplied{ResourceHint{"haproxy", "unit failed"}});
  }
};

}  // namespace

TEST_CASE_METHOD(Serving, "fitness: an executor that keeps beginning operations is not silent", "[node]") {
  step(active, ExecReplied{Fitness{}});
  for (int second = 0; second < 6; ++second) {
    advance(1s);
    step(active, ExecReplied{RunBegun{1}});
  }
  CHECK_FALSE(state(other).node(active).fitness.lacks(Ability::execute));
  advance(5s);
  CHECK(state(other).node(active).fitness.lacks(Ability::execute));
}

TEST_CASE("fitness: nothing moves to an unfit node until it is fit, and nothing leaves one", "[node][PM29]") {
  SickPair pair;
  const DisksChecked full{{{{Ability::start, "/run is full", false, Shortage::space}}}};
  pair.step(pair.other, full);
  pair.advance(1s);
  CHECK(pair.both_know(pair.other, Ability::start));
  CHECK(pair.act(n1, MoveResource{"hagroup", pair.other}).error);
  pair.step(pair.other, DisksChecked{});
  pair.advance(1s);
  CHECK_FALSE(pair.act(n1, MoveResource{"hagroup", pair.other}).error);
  pair.advance(2s);
  REQUIRE(pair.runs_on("haproxy") == pair.other);
  pair.step(pair.other, full);
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("fitness: an unfit survivor still tries to start", "[node]") {
  SickPair pair;
  pair.step(pair.other, DisksChecked{{{{Ability::start, "/run is full", false, Shortage::space}}}});
  pair.lose(pair.active);
  pair.advance(10s);
  CHECK(pair.node(pair.other).running["haproxy"]);
}

TEST_CASE("fitness: a node without an executor leaves only if it may run something", "[node]") {
  SickPair pair;
  const NodeId sick = GENERATE(true, false) ? pair.active : pair.other;
  pair.step(sick, ExecLost{});
  pair.advance(2s);
  CHECK_FALSE(pair.both_know(sick, Ability::execute));
  pair.advance(12s);
  CHECK(pair.both_know(sick, Ability::execute));
  CHECK_FALSE(pair.node(sick).stopped);
  pair.advance(2s);
  CHECK(pair.node(sick).stopped.has_value() == (sick == pair.active));
}

TEST_CASE("fitness: an executor that keeps ending makes the node leave only if it blocks an operation", "[node]") {
  SickPair pair;
  const bool blocks = GENERATE(true, false);
  if (blocks) {
    pair.node(pair.active).hanging.insert("haproxy stop");
    pair.kill_haproxy();
  }
  for (int second = 0; second <= 30; ++second) {
    pair.advance(1s);
    REQUIRE_FALSE(pair.node(pair.active).stopped);
    pair.step(pair.active, ExecLost{});
    pair.step(pair.active, ExecConnected{{1, BootId{pair.node(pair.active).boot}, 2, {}}});
  }
  CHECK(pair.node(pair.active).stopped.has_value() == blocks);
}

TEST_CASE("fitness: the peer names the missing executor as the cause of a leave", "[node]") {
  SickPair pair;
  pair.step(pair.active, ExecLost{});
  pair.advance(16s);
  pair.lose(pair.active, LeaveReason::process_down);
  CHECK_THAT(pair.state(pair.other).node(pair.active).why, Catch::Contains("duet-execd is not running"));
}

TEST_CASE("fitness: a node without an executor stays if nobody would take over", "[node][PM30]") {
  SickPair pair;
  SECTION("maintenance") {
    pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
  }
  SECTION("the peer is in standby") {
    pair.edit(n1, {SetNodeAttributes{{pair.other}, {{"standby", "on"}}}});
  }
  SECTION("the peer has none either") {
    pair.step(pair.other, ExecLost{});
  }
  pair.step(pair.active, ExecLost{});
  pair.advance(20s);
  CHECK_FALSE(pair.node(pair.active).stopped);
}

TEST_CASE("fitness: the healthy node restarts its service whichever duetd rejoins beside a sick disk", "[node][L3]") {
  SickPair pair;
  pair.break_disk(pair.other, GENERATE(true, false));
  pair.restart_duetd(GENERATE(true, false) ? pair.active : pair.other);
  pair.kill_haproxy();
  pair.advance(15s);
  CHECK(pair.both_know(pair.other, Ability::store));
  CHECK(pair.runs_on("haproxy") == pair.active);
  pair.node(pair.other).disk_slow = pair.node(pair.other).disk_fails = false;
  pair.flush_disk(pair.other);
  pair.advance(6s);
  CHECK(pair.state(n1).joined().size() == 2);
  CHECK(pair.state(n1).node(pair.other).fitness.impairments.empty());
  CHECK(pair.powered_off.empty());
}

TEST_CASE("fitness: a node that cannot join hands its resources over", "[node][L3]") {
  SickPair pair;
  pair.break_disk(pair.active, GENERATE(true, false));
  pair.restart_duetd(pair.active);
  pair.advance(15s);
  CHECK(pair.runs_on("haproxy") == pair.other);
  CHECK(pair.powered_off.empty());
  CHECK(pair.edit(pair.other, timeout_edit("70s")).error.value_or(Error{}).code == Errc::storage);
}

TEST_CASE("fitness: a disk that holds evidence against the peer's boot admits no join of it", "[node][S20][PM31]") {
  SickPair pair;
  pair.step(pair.other, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.state(pair.active).node(pair.other).evidence);
  pair.break_disk(pair.active, GENERATE(true, false));
  pair.restart_duetd(pair.other);
  pair.advance(20s);
  CHECK(pair.state(n1).joined() == std::vector{pair.active});
}

TEST_CASE("fitness: a survivor that cannot store goes on recovering when its peer returns", "[node][L12]") {
  SickPair pair;
  const NodeId lost = pair.other;
  if (GENERATE(false, true)) {
    // Only the peer has prepared a change, which puts its chain ahead.
    pair.hear_only(lost);
    AdminRequest change;
    change.body = timeout_edit("70s");
    pair.ask(lost, change);
    pair.run();
  }
  pair.break_disk(pair.active, GENERATE(true, false));
  pair.lose(lost);
  pair.advance(10s);
  REQUIRE(pair.state(pair.active).node(lost).evidence);
  pair.boot(lost, "again");
  pair.meet();
  pair.advance(45s);
  REQUIRE_FALSE(pair.node(pair.active).stopped);
  CHECK(pair.state(n1).joined() == std::vector{pair.active});
  pair.kill_haproxy();
  pair.advance(2s);
  CHECK(pair.runs_on("haproxy") == pair.active);
  pair.node(pair.active).disk_slow = pair.node(pair.active).disk_fails = false;
  pair.flush_disk(pair.active);
  pair.advance(6s);
  CHECK(pair.state(n1).joined().size() == 2);
}

TEST_CASE("fitness: a joiner that cannot report leaves the group", "[node][L3]") {
  SickPair pair;
  // Its disk does not have the peer's present boot, so it cannot vouch for that without a write.
  pair.node(pair.other).disk.joins.clear();
  pair.break_disk(pair.other, false);
  pair.restart_duetd(pair.other);
  pair.advance(25s);
  CHECK_FALSE(pair.node(pair.other).stopped);
  pair.advance(5s);
  CHECK(pair.node(pair.other).stopped);
}

TEST_CASE("fitness: a hung duet-execd or duetd shows on the peer within 5 s", "[node]") {
  SickPair pair;
  pair.step(n1, ExecReplied{Fitness{}});
  pair.advance(3s);
  CHECK_FALSE(pair.both_know(n1, Ability::execute));
  pair.advance(1500ms);
  CHECK(pair.both_know(n1, Ability::execute));
  REQUIRE(warning_texts(pair.node(n4).core->view({}, {})).empty());
  pair.node(n1).up = false;
  pair.advance(4500ms);
  CHECK_THAT(warning_texts(pair.node(n4).core->view({}, {})).at(0),
             Catch::StartsWith("duetd on server1 does not answer"));
}

TEST_CASE("fitness: a node whose only device fails cannot fence", "[node]") {
  SickPair pair;
  pair.device_answers = [](NodeId id, const RunFenceAgent&) -> std::optional<std::pair<int, std::string>> {
    return id == n1 ? std::optional{std::pair{1, std::string{}}} : std::nullopt;
  };
  pair.advance(65s);
  CHECK(pair.both_know(n1, Ability::fence));
  CHECK_FALSE(pair.both_know(n4, Ability::fence));
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// The record of each outage has the cause that was injected and its true times, and both nodes have it.
#include <algorithm>
#include <random>

#include "core/model/config/temporary_stop.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/database.hpp"
#include "tests/unit/core/node/resources/moving.hpp"

namespace duet::test::moves {

TEST_CASE("incidents: in random runs each move has one record with the injected cause", "[node][moves]") {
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

TEST_CASE("incidents: the time away runs from the first stop to the last start", "[node][moves]") {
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

TEST_CASE("incidents: a start that fails, and the return, are two records", "[node][moves]") {
  Moving pair;
  pair.node(pair.other).next_exit[GENERATE("VIP start", "haproxy start")] = 1;
  pair.ask_for(MoveResource{"hagroup", pair.other});
  const std::vector<MoveRecord> records = pair.records(n1);
  REQUIRE(records.size() == 2);
  CHECK((records[0].reason.cause == MoveCause::command && !records[0].started));
  CHECK((records[1].reason.cause == MoveCause::failure && records[1].node == pair.active));
}

TEST_CASE("incidents: a restart in place is no move, and a failback names the expiry", "[node][moves]") {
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

TEST_CASE("incidents: a start after a disable is no move, and a move that was given up leaves no reason",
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

TEST_CASE_METHOD(Moving, "incidents: one ends with its start, also while many operations share a plan", "[node]") {
  std::vector<ConfigEdit> edits;
  for (int number = 10; number < 70; ++number) {
    const ObjectId id = "r" + std::to_string(number);
    edits.emplace_back(CreateResource{primitive(id), std::nullopt});
  }
  change({SetNodeAttributes{{other}, {{"standby", "on"}}}});
  change(edits);
  for (int number = 10; number < 70; ++number) {
    if (number != 30) node(other).hanging.insert("r" + std::to_string(number) + " start");
  }
  change({SetNodeAttributes{{other}, {{"standby", "off"}}}});
  REQUIRE(runs_on("r30") == active);
  REQUIRE_FALSE(edit(other, {SetNodeAttributes{{active}, {{"standby", "on"}}}}).error);
  for (int ms = 0; ms < 2000 && runs_on("r30") != other; ++ms) advance(1ms);
  REQUIRE(runs_on("r30") == other);
  CHECK(outages(*this, other, "r30").size() == 1);
  CHECK(std::ranges::count(open_outages(*this, other), "r29", &OutageRecord::service) == 1);
}

TEST_CASE_METHOD(Moving, "incidents: a restart in place is one, on both nodes", "[node]") {
  change({UpdateResource{"hagroup", {}, {{"migration-threshold", "5"}}, {}}});
  node(active).hanging = {"haproxy start"};
  break_service("haproxy");
  CHECK(open_outages(*this, other).at(0).state == State::down);
  node(active).hanging.clear();
  let_go(active);
  advance(3s);
  REQUIRE(outages(*this, n1).size() == 1);
  CHECK((outages(*this, n1) == outages(*this, n4)));
  const OutageRecord outage = outages(*this, n1).at(0);
  CAPTURE(outage_text(outage));
  CHECK((outage.state == State::served && outage.from == outage.to && std::abs(outage.lasted_ms - 2000) <= 100 &&
         !outage.loss));
  CHECK_THAT(outage.cause.text, Catch::Contains("haproxy on ") && Catch::Contains("not running"));
  CHECK(open_outages(*this, other).empty());
}

TEST_CASE_METHOD(Moving, "incidents: the services of one cause share its beginning", "[node]") {
  inject(GENERATE(0U, 1U, 2U, 5U));
  const OutageRecord group = outages(*this, other).back();
  const OutageRecord follower = outages(*this, other, "follower").back();
  CHECK((group.began_ms == follower.began_ms && group.cause == follower.cause && group.loss == follower.loss));
}

TEST_CASE_METHOD(Moving, "incidents: a jump of the wall clock does not change the cause", "[node][S13]") {
  change({AddOrder{{.id = "after", .first = "hagroup", .then = "follower"}}});
  node(active).hanging = {"follower stop"};
  change({SetNodeAttributes{{active}, {{"standby", "on"}}}}, "node standby");
  wall_ahead = 3600s;
  node(active).hanging.clear();
  let_go(active);
  advance(3s);
  CHECK_THAT(outages(*this, other).at(0).move.value().text, Catch::Contains("'node standby'"));
}

TEST_CASE_METHOD(Moving, "incidents: a failed takeover is down until its service starts, on both nodes", "[node]") {
  node(other).always_exit["haproxy start"] = 1;
  powered_off.insert(active);
  lose(active);
  advance(5s);
  const OutageRecord interim = outages(*this, other).at(1);
  CHECK((interim.state == State::down && interim.loss->end == NodeLoss::End::fenced && interim.failed_starts == 1));
  node(active).always_exit["haproxy start"] = 1;
  node(active).running.clear();
  boot(active, "second boot");
  meet();
  advance(20s);
  for (const NodeId id : {n1, n4}) {
    const std::vector<OutageRecord> open = open_outages(*this, id);
    CAPTURE(id == other, open.size(), open.empty() ? 0 : open[0].down_ms, interim.down_ms);
    CHECK(std::ranges::count(open, interim.down_ms, &OutageRecord::down_ms) >= 1);
  }
  node(active).always_exit.clear();
  node(other).always_exit.clear();
  ask_for(CleanupResource{});
  const OutageRecord last = outages(*this, other).back();
  CAPTURE(outage_text(last), last.began_ms, interim.began_ms);
  CHECK((last.state == State::served && last.began_ms == interim.began_ms && last.lasted_ms >= 25'000));
}

TEST_CASE_METHOD(Moving, "incidents: a service is down from its first failed check until one passes", "[node]") {
  const auto report = [&](const Fitness& fitness, int seconds) {
    for (int second = 0; second < seconds; ++second) {
      step(active, ExecReplied{fitness});
      advance(1s);
    }
  };
  const Fitness passed{.checks = std::vector<ServiceNote>{{"haproxy"}}};
  const Fitness awaited;
  change({UpdateResource{"haproxy", {}, {{"check-url", "http://localhost/"}}, {}}});
  report(passed, 5);
  report(awaited, 2);  // as after a restart of duet-execd
  CHECK(open_outages(*this, other).empty());
  report({.checks = std::vector<ServiceNote>{{"haproxy", "no answer"}}, .mute = {"haproxy"}}, 1);
  report(awaited, 2);
  CHECK(outages(*this, other).empty());
  report(passed, 2);
  CHECK(outages(*this, other).at(0).lasted_ms / 1000 == 3 + 3);
}

TEST_CASE_METHOD(Moving, "incidents: a new or disabled member is none, and a disable ends one", "[node]") {
  change({CreateResource{primitive("late"), GroupPlace{"hagroup", {}, {}}}});
  change({UpdateResource{"late", {}, {{"target-role", "Stopped"}}, {}}});
  CHECK((outages(*this, other).empty() && open_outages(*this, other).empty()));
  change({SetNodeAttributes{{n1, n4}, {{"standby", "on"}}}});
  change({UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}}});
  CHECK(outages(*this, other).back().state == State::stopped);
}

TEST_CASE_METHOD(Moving, "incidents: one goes on when its resource enters a new group", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).always_exit["follower start"] = 1;
  change({UpdateResource{"follower", {}, {{"critical", "false"}}, {}}});
  break_service("follower");
  change({GroupAdd{GroupPlace{"late", {}, {}}, {"follower"}}});
  for (const NodeId id : {n1, n4}) node(id).always_exit.clear();
  ask_for(CleanupResource{});
  const std::vector<OutageRecord> grouped = outages(*this, other, "late");
  REQUIRE(grouped.size() == 1);
  CHECK((grouped[0].state == State::served && grouped[0].cause.cause == MoveCause::failure));
  CHECK(grouped[0].lasted_ms > 3000);  // of which 2 s in the group
  CHECK(outages(*this, other, "follower").back().is_withdrawn);
}

TEST_CASE_METHOD(Moving, "incidents: a stop during a maintenance has no known length", "[node]") {
  change({SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
  node(active).running["haproxy"] = false;
  advance(12s);
  change({SetAttributes{AttributeScope::properties, {{"maintenance-mode", "false"}}}});
  const OutageRecord found = outages(*this, other).at(0);
  CHECK((found.state == State::served && found.began_unseen && found.cause.cause == MoveCause::failure));
  CHECK_THAT(found.cause.text, Catch::StartsWith("haproxy was found stopped"));
}

TEST_CASE_METHOD(Moving, "incidents: the last node stores its outages before it leaves", "[node]") {
  powered_off.insert(other);
  lose(other);
  advance(8s);
  step(active, StopWanted{});
  advance(2s);
  REQUIRE(node(active).stopped);
  const OutageRecord outage = outages(*this, active).at(0);
  CHECK((outage.state == State::down && outage.cause.text.ends_with("is leaving the cluster")));
}

TEST_CASE_METHOD(Moving, "incidents: a stop of the whole cluster is none", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  if (GENERATE(false, true)) {
    step(other, StopWanted{});
    advance(2s);
    lose(other, LeaveReason::leave);
    step(active, StopWanted{});
  } else {
    node(active).hanging = {"haproxy stop"};
    step(active, StopWanted{});
    advance(200ms);
    step(other, StopWanted{});
    advance(200ms);
    node(active).hanging.clear();
    let_go(active);
  }
  advance(3s);
  REQUIRE_FALSE(runs_on("VIP"));
  separate();
  boot(n1, "cold 1");
  boot(n4, "cold 4");
  meet();
  advance(5s);
  REQUIRE(runs_on("haproxy"));
  for (const NodeId teller : {n1, n4}) CHECK(outages(*this, teller).empty());
}

TEST_CASE_METHOD(Moving, "incidents: a disable or a delete is none, and a restart is one", "[node]") {
  const Attributes held{
      {"target-role", "stopped"},
      {temporary_stop_name, StopOwner{other, RecordAuthor::of(other, BootId{node(other).boot}).boot, 7, ""}.text()}};
  node(other).processes.insert(7);
  SECTION("a disable, also for what needs the resource") {
    change({UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}}});
    REQUIRE_FALSE(runs_on("follower"));
    CHECK(open_outages(*this, other).empty());
    change({UpdateResource{"hagroup", {}, {{"target-role", ""}}, {}}});
    CHECK((runs_on("follower") && outages(*this, other, "follower").empty()));
  }
  SECTION("a delete, also of a member") {
    const ObjectId id = GENERATE("follower", "haproxy");
    change({DeleteConstraints{{"with"}}, UpdateResource{id, {}, held, {}}});
    change({DeleteObjects{{id}, false}});
    CHECK((outages(*this, other).empty() && outages(*this, other, "follower").empty()));
  }
  SECTION("a restart") {
    change({UpdateResource{"follower", {}, held, {}}}, "resource restart");
    change({UpdateResource{"follower", {}, {{"target-role", ""}, {temporary_stop_name, ""}}, {}}});
    CHECK_THAT(outages(*this, other, "follower").at(0).cause.text, Catch::StartsWith("after 'resource restart' by"));
  }
}

TEST_CASE_METHOD(Moving, "incidents: a hang is part of the outage", "[node]") {
  advance(20s);
  step(active, ExecReplied{Fitness{.hung = {"haproxy"}}});
  advance(2s);
  step(active, ExecReplied{Fitness{}});
  advance(2s);
  const OutageRecord outage = outages(*this, other).at(0);
  CHECK((outage.cause.has(CauseFact::Kind::hung) && outage.lasted_ms / 1000 == 8 + 2));
}

TEST_CASE_METHOD(Moving, "incidents: the cause of a stop is that of the resource which others follow", "[node]") {
  change({UpdateResource{"hagroup", {}, {{"tracker-up", "weight=0"}}, {}}});
  for (const NodeId id : {other, active}) {
    ScriptReport report;
    report.attributes[node(id).tracked.trackers.at(0).attribute] = "fails: its words";
    step(id, ExecReplied{report});
    advance(1s);
  }
  const std::vector<OutageRecord> open = open_outages(*this, other);
  REQUIRE(open.size() == 2);
  for (const OutageRecord& outage : open) {
    CHECK_THAT(outage.cause.text, Catch::StartsWith("the tracker up of hagroup fails on"));
    CHECK_THAT(outage.cause.facts.at(0).words, Catch::EndsWith("its words"));
  }
}

TEST_CASE_METHOD(Moving, "incidents: a node that returns amid a failover of many services adds no guess", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  std::vector<ConfigEdit> edits;
  for (int number = 100; number < 230; ++number) {
    const ObjectId id = "r" + std::to_string(number);
    edits.emplace_back(CreateResource{primitive(id), std::nullopt});
    edits.emplace_back(AddColocation{{id + "-with", id, "hagroup", Score::infinity()}});
    edits.emplace_back(AddOrder{{.id = id + "-after", .first = "hagroup", .then = id}});
  }
  change(edits);
  REQUIRE(runs_on("r229") == active);
  node(other).hanging = {"haproxy start"};
  lose_and_boot(active);
  node(other).hanging.clear();
  let_go(other);
  advance(40s, 500ms);
  for (const NodeId teller : {n1, n4}) {
    for (const char* service : {"r100", "r229"}) {
      const std::vector<OutageRecord> found = outages(*this, teller, service);
      REQUIRE(found.size() == 1);
      CHECK((found[0].state == State::served && found[0].loss && found[0].services == 132));
    }
  }
}

TEST_CASE_METHOD(Moving, "incidents: a power cut of both nodes is one, of unknown length", "[node]") {
  const bool was_disabled = GENERATE(false, true);
  if (was_disabled) change({UpdateResource{"hagroup", {}, {{"target-role", "Stopped"}}, {}}});
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  separate();
  const NodeId first = GENERATE(n1, n4);
  const NodeId second = first == n1 ? n4 : n1;
  const bool is_late = GENERATE(false, true);
  node(second).up = false;
  boot(first, "cold 1");
  if (is_late) {
    alone(first, true);
    advance(3s);
  }
  boot(second, "cold 4");
  meet();
  advance(4s);
  if (was_disabled) change({UpdateResource{"hagroup", {}, {{"target-role", ""}}, {}}});
  for (const NodeId teller : {n1, n4}) {
    const std::vector<OutageRecord> found = outages(*this, teller);
    REQUIRE(found.size() == (was_disabled ? 0 : 1));
    if (was_disabled) continue;
    CHECK((found[0].state == State::served && found[0].began_unseen && found[0].cause.cause == MoveCause::reboot));
    CHECK(outages(*this, teller, "follower").at(0).began_ms == found[0].began_ms);
  }
}

TEST_CASE_METHOD(Moving, "incidents: a stall that holds back the last result does not prolong one", "[node]") {
  node(other).hanging.insert("haproxy start");
  REQUIRE_FALSE(act(other, MoveResource{"hagroup", other}).error);
  ring_stalls = true;
  advance(2s);
  node(other).hanging.clear();
  let_go(other);
  advance(5s);
  ring_stalls = false;
  advance(3s);
  for (const NodeId teller : {n1, n4}) CHECK(outages(*this, teller).at(0).lasted_ms == 2000);
}

TEST_CASE_METHOD(Moving, "incidents: a new duetd learns of an outage that its peer has seen begin", "[node]") {
  change({SetNodeAttributes{{n1, n4}, {{"standby", "on"}}}});
  const std::int64_t down_ms = open_outages(*this, other).at(0).down_ms;
  lose(active, LeaveReason::process_down);
  restart(active);
  meet();
  advance(3s);
  CHECK(std::ranges::count(open_outages(*this, active), down_ms, &OutageRecord::down_ms) >= 1);
}

TEST_CASE_METHOD(Moving, "incidents: a new duetd knows of a move that happened while its node was off", "[node]") {
  for (const NodeId id : {n1, n4}) node(id).keeps_events = true;
  lose_and_boot(active);
  REQUIRE(runs_on("haproxy") == other);
  fence_works = false;
  lose(other);
  advance(12s);
  node(active).hanging = {"VIP probe", "haproxy probe"};
  replace(active, node(active).core->handover());
  alone(active);
  CHECK(std::ranges::count(open_outages(*this, active), "hagroup", &OutageRecord::service) == 1);
}

TEST_CASE_METHOD(Moving, "incidents: a takeover outlasts a crash of duetd just after the fencing", "[node]") {
  node(other).keeps_events = true;
  node(other).hanging = {"VIP start"};
  powered_off.insert(active);
  node(active).running.clear();
  lose(active);
  for (int step = 0; step < 80 && !node(other).last_hanging; ++step) advance(100ms);
  const std::int64_t down_ms = open_outages(*this, other).at(0).down_ms;
  node(other).hanging.clear();
  restart(other);
  alone(other);
  advance(5s);
  REQUIRE(runs_on("haproxy") == other);
  const std::vector<OutageRecord> found = outages(*this, other);
  REQUIRE_FALSE(found.empty());
  CHECK((found.back().state == State::served && found.back().down_ms == down_ms && found.back().loss));
}

TEST_CASE("incidents: after a power cut of both nodes, a promotable clone is down until its promotion", "[node]") {
  Database pair;
  for (const NodeId id : {n1, n4}) pair.node(id).keeps_events = true;
  pair.serve();
  pair.separate();
  pair.boot(n1, "cold 1");
  pair.boot(n4, "cold 4");
  pair.meet();
  pair.advance(4s);
  CHECK(std::ranges::count(open_outages(pair, n4), "db-clone", &OutageRecord::service) == 1);
  pair.serve();
  pair.advance(2s);
  const OutageRecord outage = outages(pair, n4, "db-clone").back();
  CHECK((outage.state == State::served && outage.began_unseen && outage.from == "server1"));
}

TEST_CASE("incidents: a promotable clone serves again at its promotion", "[node]") {
  Database pair;
  pair.serve();
  pair.node(n4).hanging = {"db promote"};
  pair.powered_off.insert(n1);
  pair.lose(n1);
  pair.advance(8s);
  CHECK(outages(pair, n4, "db-clone").back().state == State::down);
  pair.node(n4).hanging.clear();
  pair.let_go(n4);
  pair.advance(1s);
  const OutageRecord outage = outages(pair, n4, "db-clone").back();
  CHECK((outage.state == State::served && outage.to == "server4" && outage.lasted_ms >= 8000));
}

}  // namespace duet::test::moves

// SPDX-License-Identifier: Apache-2.0
// What a node has its executor examine, and what the peer learns of it.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct ExaminedPair : Pair {
  ExaminedPair() {
    for (const NodeId id : {n1, n4}) restart(id, {1, BootId{node(id).boot}, node(id).starts + 1, {}, "", true});
    separate();
    meet();
    tutorial();
    advance(2s);
    active = runs_on("VIP").value();
    idle = active == n1 ? n4 : n1;
  }
  void report(NodeId id, Readiness found) {
    step(id, ExecReplied{Fitness{.readiness = std::move(found)}});
    advance(2s);
  }
  std::vector<ServiceNote> faults_of(NodeId id) { return state(n1).node(id).fitness.readiness.value().faults; }
  NodeId active;
  NodeId idle;
};

}  // namespace

TEST_CASE("readiness: each node says what it runs, and the idle one learns the ports", "[node]") {
  ExaminedPair pair;
  pair.report(pair.active, {.round = 1, .listeners = {{"haproxy", "0.0.0.0:80"}}});
  CHECK(pair.node(pair.active).examinations.back().subjects.at(1).active);
  const ReadinessSubject there = pair.node(pair.idle).examinations.back().subjects.at(1);
  CHECK_FALSE(there.active);
  CHECK(there.listeners == std::vector<std::string>{"0.0.0.0:80"});
  const std::size_t asked = pair.node(pair.idle).examinations.size();
  pair.advance(60s);
  CHECK(pair.node(pair.idle).examinations.size() == asked);
  REQUIRE_FALSE(pair.act(n4, RenewReadiness{}).error);
  for (const NodeId id : {n1, n4}) CHECK(pair.node(id).examinations.back().round == 2);
}

TEST_CASE("readiness: a fault holds back neither a move nor a failover", "[node]") {
  ExaminedPair pair;
  pair.report(pair.idle, {1, {{"haproxy", "haproxy.service is masked"}}});
  REQUIRE(pair.faults_of(pair.idle).size() == 1);
  if (GENERATE(true, false)) {
    pair.lose(pair.active);
  } else {
    REQUIRE_FALSE(pair.act(n1, MoveResource{"hagroup", pair.idle}).error);
  }
  pair.advance(10s);
  CHECK(pair.node(pair.idle).running["haproxy"]);
}

TEST_CASE("readiness: a listed file that differs is a fault of the idle node after two minutes", "[node]") {
  ExaminedPair pair;
  const auto has = [&](NodeId id, char listed, char unlisted) {
    pair.report(id,
                {.round = 1,
                 .files = {{"haproxy", "cfg", std::string(64, listed)}, {"haproxy", "", std::string(64, unlisted)}}});
  };
  has(pair.active, 'a', 'a');
  has(pair.idle, 'b', 'b');
  pair.advance(110s);
  CHECK(pair.faults_of(pair.idle).empty());
  pair.advance(15s);
  CHECK(pair.faults_of(pair.idle).size() == 1);
  CHECK(pair.faults_of(pair.active).empty());
  has(pair.idle, 'a', 'b');
  CHECK(pair.faults_of(pair.idle).empty());
}

TEST_CASE("readiness: of a clone, the file beside the address is the reference", "[node]") {
  ExaminedPair pair;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("web"), std::nullopt}, CreateClone{{"web-clone", "web", {}}},
                               AddColocation{{"with", "hagroup", "web-clone", Score::infinity()}}})
                    .error);
  pair.advance(5s);
  REQUIRE((pair.node(n1).running["web"] && pair.node(n4).running["web"]));
  const NodeId serving = pair.runs_on("VIP").value();
  const NodeId other = serving == n1 ? n4 : n1;
  pair.report(serving, {.round = 1, .files = {{"web", "cfg", std::string(64, 'a')}}});
  pair.report(other, {.round = 1, .files = {{"web", "cfg", std::string(64, 'b')}}});
  pair.advance(125s);
  CHECK(pair.faults_of(serving).empty());
  CHECK(pair.faults_of(other).size() == 1);
}

TEST_CASE("readiness: files that a broken roll-out has left different are a fault at once", "[node]") {
  ExaminedPair pair;
  pair.report(pair.active, {.round = 1, .files = {{"haproxy", "cfg", std::string(64, 'a')}}});
  pair.report(pair.idle, {.round = 1, .files = {{"haproxy", "cfg", std::string(64, 'b')}}});
  const auto faults_with = [&](PlannedJob::State state) {
    pair.step(pair.active, JobList{{{PlannedJob::Kind::rollout, "roll-out of cfg", "1", "root@n1", state}}});
    pair.advance(2s);
    return pair.faults_of(pair.active).size();
  };
  CHECK(faults_with(PlannedJob::State::running) == 0);
  CHECK(faults_with(GENERATE(PlannedJob::State::failed, PlannedJob::State::interrupted)) == 1);
  CHECK(faults_with(PlannedJob::State::succeeded) == 0);
}

}  // namespace duet::test

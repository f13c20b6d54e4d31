// SPDX-License-Identifier: Apache-2.0
// Clean shutdown: resources move first, the peer knows, nobody is fenced (L11, F59).
#include "core/replica/membership.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("leave: resources move, the leave is recorded, and the lost node is not fenced", "[node][S4][F59]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.step(active, StopWanted{});
  pair.advance(3s);
  REQUIRE(pair.node(active).stopped);
  CHECK(pair.node(active).stopped->empty());
  CHECK(pair.runs_on("VIP") == other);
  pair.lose(active);
  pair.advance(200s, 1s);
  CHECK(pair.node(other).fence_calls.empty());
  CHECK(pair.state(other).solo);
}

TEST_CASE("leave: what nobody manages is left running, named by the record, and started nowhere else",
          "[node][S1][S11]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  // haproxy comes after VIP and cannot stay without it; what is unmanaged behind VIP keeps VIP, too.
  const bool group = GENERATE(true, false);
  CAPTURE(group);
  const ObjectId unmanaged = group ? "haproxy" : "VIP";
  const std::vector<ObjectId> left = group ? std::vector<ObjectId>{"VIP", "haproxy"} : std::vector<ObjectId>{"VIP"};
  REQUIRE_FALSE(pair.edit(active, {UpdateResource{unmanaged, {}, {{"is-managed", "false"}}, {}}}).error);
  pair.step(active, StopWanted{});
  pair.advance(3s);
  REQUIRE(pair.node(active).stopped);
  CHECK(pair.node(active).stopped->empty());
  pair.lose(active, LeaveReason::leave);
  pair.advance(200s, 1s);
  CHECK(pair.node(other).fence_calls.empty());
  REQUIRE(pair.state(other).nodes.at(active).evidence);
  CHECK(pair.state(other).nodes.at(active).evidence->left_running == left);
  CHECK(pair.runs_on("VIP") == active);

  SECTION("managed again while it is away: still nothing proves that it does not run there") {
    REQUIRE_FALSE(pair.edit(other, {UpdateResource{unmanaged, {}, {{"is-managed", ""}}, {}}}).error);
    pair.advance(10s);
    CHECK(pair.runs_on("VIP") == active);
    // An administrator's word settles it.
    CHECK_FALSE(pair.act(other, ConfirmFenced{active}).error);
    pair.node(active).running.clear();
    pair.advance(5s);
    CHECK(pair.runs_on("VIP") == other);
    CHECK(pair.runs_on("haproxy") == other);
  }
  SECTION("its machine dies: it is fenced when somebody asks for it, not before") {
    REQUIRE_FALSE(pair.edit(other, {UpdateResource{unmanaged, {}, {{"is-managed", ""}}, {}}}).error);
    pair.step(other, QuorumChanged{true, false, {other}});
    pair.node(active).running.clear();
    pair.advance(200s, 1s);
    CHECK(pair.node(other).fence_calls.empty());
    CHECK_FALSE(pair.runs_on("VIP"));
    AdminRequest request;
    request.body = ClusterAction{FenceNode{active, FenceAction::reboot}};
    static_cast<void>(pair.ask(other, request));
    pair.advance(5s);
    CHECK(pair.runs_on("VIP") == other);
  }
  SECTION("the record outlives a restart of the one that wrote it") {
    REQUIRE_FALSE(pair.edit(other, {UpdateResource{unmanaged, {}, {{"is-managed", ""}}, {}}}).error);
    pair.restart(other);
    pair.alone(other);
    pair.advance(10s);
    CHECK(pair.state(other).resources.at("VIP").on.at(active).may_run);
    CHECK(pair.runs_on("VIP") == active);
  }
  SECTION("it is back: probed and adopted") {
    pair.node(active).operations.clear();
    pair.restart(active);
    pair.meet();
    pair.advance(5s);
    for (const std::string& operation : pair.node(active).operations) {
      if (operation.ends_with("VIP")) CHECK(operation.starts_with("probe"));
    }
    CHECK(pair.runs_on("VIP") == active);
    CHECK(pair.state(other).resources.at("VIP").on.at(active).activity == Activity::running);
  }
}

TEST_CASE("leave: both stop one after the other, and everything is stopped in the end", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.step(n1, StopWanted{});
  pair.advance(3s);
  pair.lose(n1, LeaveReason::leave);
  pair.step(n4, StopWanted{});
  pair.advance(3s);
  CHECK(pair.node(n4).stopped);
  CHECK_FALSE(pair.runs_on("VIP"));
  CHECK_FALSE(pair.runs_on("haproxy"));
}

TEST_CASE("leave: a start that was ordered before its sender knew of the leave is not begun behind it", "[node][S1]") {
  Serving pair;
  const auto [active, leaving] = std::pair{pair.active, pair.other};
  pair.node(active).disk_slow = true;  // the clean leave is not recorded yet
  pair.step(leaving, StopWanted{});
  pair.run();
  REQUIRE(pair.state(active).nodes.at(leaving).leaving);
  const NodeId sender = *acting_coordinator(pair.state(active));
  const ClusterState& state = pair.state(active);
  const StreamMessage late{sender,
                           state.nodes.at(sender).incarnation,
                           1'000'000,
                           state.stream_epoch,
                           0,
                           Order{{state.stream_epoch, 1'000'000, sender},
                                 "VIP",
                                 leaving,
                                 Action::start,
                                 pair.node(active).core->committed().position,
                                 "given before the leave was known"}};
  for (const NodeId id : {n1, n4}) pair.step(id, Delivered{late});
  pair.run();
  for (const NodeId id : {n1, n4}) {
    CHECK_FALSE(pair.state(id).resources.at("VIP").on.at(leaving).pending);
    CHECK_FALSE(pair.state(id).resources.at("VIP").on.at(leaving).may_run);
  }
  CHECK(pair.runs_on("VIP") == active);
}

TEST_CASE("leave: a stop that failed and that nobody fences ends the shutdown in the time of the stops",
          "[node][L11]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  REQUIRE_FALSE(pair.edit(active, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}).error);
  pair.node(active).next_exit["haproxy stop"] = 1;
  pair.step(active, StopWanted{});
  // Two stops of 20 s each, and 5 s: until then people may clean up.
  pair.advance(44s);
  CHECK_FALSE(pair.node(active).stopped);

  SECTION("nobody does") {
    pair.advance(2s);
    REQUIRE(pair.node(active).stopped);
    CHECK(*pair.node(active).stopped == "the resources could not be stopped in time");
    CHECK(pair.runs_on("haproxy") == active);
    CHECK_FALSE(pair.state(other).nodes.at(active).evidence);
  }
  SECTION("a cleanup: the next stop succeeds, and the leave is a clean one") {
    REQUIRE_FALSE(pair.act(other, CleanupResource{"haproxy", {}, false, false}).error);
    pair.advance(500ms);
    REQUIRE(pair.node(active).stopped);
    CHECK(pair.node(active).stopped->empty());
    CHECK(pair.runs_on("haproxy") == other);
  }
}

TEST_CASE("leave: the shutdown and both countdowns follow a stop whose timeout duet-execd has raised", "[node][L11]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  const bool is_alone = GENERATE(false, true);
  if (is_alone) {
    pair.step(other, StopWanted{});
    pair.advance(3s);
    pair.lose(other, LeaveReason::leave);
  }
  pair.node(active).hanging.insert("haproxy stop");
  pair.step(active, StopWanted{});
  for (int report = 0; report < 60; ++report) {
    pair.step(active, ExecReplied{Fitness{.long_stops = {{"haproxy", 900'000}}}});
    pair.advance(2s, 500ms);
  }
  REQUIRE_FALSE(pair.node(active).stopped);
  CHECK(pair.node(is_alone ? active : other).core->view(pair.now, {}).stops.at(0).timeout_ms == 900'000);
  pair.node(active).hanging.clear();
  pair.let_go(active);
  pair.advance(2s);
  CHECK(pair.node(active).stopped == "");
}

TEST_CASE("leave: the record of a clean leave says nothing about the duetd that came after it", "[node][S1]") {
  Serving pair;
  const NodeId stays = pair.active;
  const NodeId leaves = pair.other;
  pair.node(stays).disk_slow = true;
  pair.step(leaves, StopWanted{});
  pair.advance(1s);
  REQUIRE_FALSE(pair.node(stays).unanswered.empty());
  pair.lose(leaves, LeaveReason::process_down);
  pair.restart(leaves);
  pair.spy = [&](const StreamMessage& message) {  // the disk answers while the hello of the next one is on its way
    if (!std::holds_alternative<Hello>(message.body) || message.sender != leaves) return;
    pair.node(stays).disk_slow = false;
    pair.flush_disk(stays);
  };
  pair.meet();
  REQUIRE(pair.state(stays).joined().size() == 2);
  REQUIRE_FALSE(pair.act(stays, MoveResource{"hagroup", leaves}).error);
  pair.advance(1s);
  REQUIRE(pair.runs_on("VIP") == leaves);
  pair.fence_works = false;
  pair.lose(leaves);
  pair.advance(10s);
  CHECK(pair.runs_on("VIP") == leaves);
}

TEST_CASE("leave: a disk that refuses its record for a moment is no reason to fence who has left", "[node][S4][F45]") {
  Serving pair;
  const NodeId stays = pair.active;
  const NodeId leaves = pair.other;
  pair.node(stays).disk_fails = true;
  pair.step(leaves, StopWanted{});
  pair.advance(2s);
  pair.node(stays).disk_fails = false;
  pair.advance(2s);
  REQUIRE(pair.node(leaves).stopped);
  CHECK(pair.node(leaves).stopped->empty());
  pair.lose(leaves, LeaveReason::leave);
  pair.advance(60s, 1s);
  CHECK(pair.node(stays).fence_calls.empty());
  CHECK(pair.state(stays).solo);
}

TEST_CASE("leave: a record of it that the disk took late does not hide that the node was fenced", "[node][L14]") {
  Serving pair;
  const NodeId stays = pair.active;
  const NodeId leaves = pair.other;
  pair.node(stays).disk_fails = true;
  pair.step(leaves, StopWanted{});
  pair.advance(2s);
  pair.lose(leaves);
  pair.advance(10s + GENERATE(0, 3, 6, 9) * 100ms);  // either of the two records may be the first to be tried again
  REQUIRE(pair.powered_off.contains(leaves));
  pair.node(stays).disk_fails = false;
  pair.advance(3s);
  REQUIRE(pair.state(stays).solo);
  pair.restart(stays);
  pair.alone(stays);
  CHECK(pair.state(stays).nodes.at(leaves).evidence->kind == EvidenceKind::fenced);
  CHECK(pair.state(stays).solo);
}

TEST_CASE("leave: nothing is started beside what has to wait for a resource that was left running", "[node][S14]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  REQUIRE_FALSE(pair.edit(active, {CreateResource{primitive("logs"), {}},
                                   AddColocation{{"c", "logs", "haproxy", Score::infinity()}},
                                   UpdateResource{"VIP", {}, {{"is-managed", "false"}}, {}}})
                    .error);
  pair.advance(1s);
  REQUIRE(pair.runs_on("logs") == active);
  pair.step(active, StopWanted{});
  pair.advance(3s);
  pair.lose(active, LeaveReason::leave);
  if (GENERATE(false, true)) {  // the next duetd knows of it by the evidence alone
    pair.restart(other);
    pair.alone(other);
  }
  REQUIRE_FALSE(pair.edit(other, {UpdateResource{"VIP", {}, {{"is-managed", ""}}, {}}}).error);
  pair.advance(10s);
  CHECK(pair.runs_on("VIP") == active);
  CHECK_FALSE(pair.runs_on("haproxy"));
  CHECK_FALSE(pair.runs_on("logs"));
}

TEST_CASE("leave: of two nodes that leave at once only one may start alone afterwards", "[node][S1][PM9]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) {
    pair.node(id).disk_slow = true;
    pair.step(id, StopWanted{});
  }
  pair.advance(1s);
  for (const NodeId id : {n1, n4}) {
    pair.node(id).disk_slow = false;
    pair.flush_disk(id);
  }
  pair.advance(1s);
  pair.fence_works = false;
  for (const NodeId id : {n1, n4}) CHECK(pair.node(id).stopped == "");
  for (const NodeId id : {n1, n4}) {
    pair.restart(id);
    pair.alone(id);
  }
  CHECK(pair.runs_on("VIP"));
}

TEST_CASE("leave: one that a join in a new ring has taken off the disk is not relied on", "[node][S20]") {
  Serving pair;
  pair.spy = [&](const StreamMessage& message) {
    if (std::holds_alternative<LeaveRecorded>(message.body)) pair.wire_cut = true;
  };
  pair.step(n4, StopWanted{});
  pair.run();
  REQUIRE(pair.wire_cut);
  pair.spy = [](const StreamMessage&) {};
  pair.wire_cut = false;
  pair.node(n4).hanging.insert("VIP probe");
  pair.meet();
  REQUIRE(pair.node(n1).disk.evidence.empty());
  pair.lose(n4, LeaveReason::process_down);
  CHECK_FALSE(pair.state(n1).solo);
}

TEST_CASE("leave: its record and that of a fencing right behind it leave changes possible", "[node][L14]") {
  Serving pair;
  pair.advance(3s);
  PairNode& stays = pair.node(pair.active);
  stays.disk_slow = true;
  pair.step(pair.other, StopWanted{});
  pair.advance(2s);
  REQUIRE(stays.unanswered.size() == 1);
  pair.lose(pair.other);
  REQUIRE(pair.powered_off.contains(pair.other));
  const std::vector<Persist> behind{stays.unanswered.begin() + 1, stays.unanswered.end()};
  stays.unanswered.resize(1);
  pair.flush_disk(pair.active);
  pair.run();
  stays.unanswered.insert(stays.unanswered.begin(), behind.begin(), behind.end());
  stays.disk_slow = false;
  pair.flush_disk(pair.active);
  pair.advance(2s);
  CHECK(pair.state(pair.active).solo);
}

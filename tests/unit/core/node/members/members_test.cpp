// SPDX-License-Identifier: Apache-2.0
// Views and quorum: what a loss means and what it never means.
#include "tests/catch.hpp"
#include "tests/unit/core/node/rig.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("members: a node whose daemon went is neither unclean nor fenced at once", "[node][S4][M05]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(active, LeaveReason::process_down);
  pair.advance(20s);
  CHECK_FALSE(pair.state(other).nodes.at(active).unclean);
  CHECK(pair.node(other).fence_calls.empty());
  CHECK(pair.runs_on("VIP") == active);
  pair.advance(25s);  // its daemon did not come back within 30 s
  CHECK_FALSE(pair.node(other).fence_calls.empty());
}

TEST_CASE("members: without quorum nothing is fenced and nothing started", "[node][S4][S6]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.survivor_is_quorate = false;
  pair.lose(active);
  pair.advance(200s);
  CHECK(pair.node(other).fence_calls.empty());
  CHECK(pair.runs_on("VIP") == active);
}

TEST_CASE("members: a start that waits for the executor does not outlast the quorum", "[node][S6]") {
  Rig rig;
  rig.prove_fresh();
  rig.resources.orders.poll();
  RunAgent job;
  job.resource = "R";
  job.action = Action::start;
  rig.services.executor.accept(rig.sent<Order>().at(0), job, rig.now());
  const bool quorate = GENERATE(false, true);
  rig.members.changes.change_quorum({quorate, false, {n1}, 0});
  rig.resources.operations.poll();
  CHECK(rig.executed<RunAgent>().size() == (quorate ? 1 : 0));
}

TEST_CASE("members: no-quorum-policy decides on a start that was in flight when quorum was lost", "[node][S6]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  const std::string policy = GENERATE("freeze", "ignore");
  REQUIRE_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"no-quorum-policy", policy}}}}).error);
  std::optional<StreamMessage> start;
  pair.spy = [&](const StreamMessage& message) {
    const auto* order = std::get_if<Order>(&message.body);
    pair.wire_cut = !start && order != nullptr && order->action == Action::start;
    if (pair.wire_cut) start = message;
  };
  pair.lose(active);
  for (int i = 0; i < 600 && !start; ++i) pair.advance(100ms);
  REQUIRE(start);
  pair.step(other, QuorumChanged{false, false, {other}, start->ring});
  pair.step(other, Delivered{*start});
  pair.advance(5s);
  CHECK(pair.node(other).running["VIP"] == (policy == "ignore"));
  pair.step(other, QuorumChanged{true, false, {other}, start->ring});
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == other);
}

TEST_CASE("members: no-quorum-policy=stop waits for the report of the quorum", "[node][S6]") {
  Serving pair;
  REQUIRE_FALSE(
      pair.edit(pair.other, {SetAttributes{AttributeScope::properties, {{"no-quorum-policy", "stop"}}}}).error);
  const std::size_t before = pair.node(pair.active).operations.size();
  std::uint64_t ring = 0;
  pair.spy = [&](const StreamMessage& message) { ring = message.ring; };
  pair.advance(2s);
  pair.node(pair.other).up = false;
  pair.hear_only(pair.active);
  pair.step(pair.active, ViewChanged{ring + 1, {pair.active}, {{pair.other, LeaveReason::node_down}}, {}});
  pair.advance(100ms);
  CHECK(pair.node(pair.active).operations.size() == before);
  const bool is_quorate = GENERATE(false, true);
  pair.step(pair.active, QuorumChanged{is_quorate, false, {pair.active}, ring});
  pair.advance(2s);
  CHECK(pair.node(pair.active).running["haproxy"] == is_quorate);
}

TEST_CASE("members: a lost connection to corosync keeps what runs and starts nothing", "[node][S6]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId active = *pair.runs_on("VIP");
  const auto before = pair.node(active).operations.size();
  pair.fence_works = false;  // the other node misses it in the end; that is not what this is about
  pair.step(active, StreamClosed{});
  pair.advance(60s);
  CHECK(pair.node(active).operations.size() == before);
  CHECK(pair.node(active).running["VIP"]);
}

TEST_CASE("members: a new boot that came while the connection to corosync was lost is known by its hello",
          "[node][S4][S12]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.act(other, FenceNode{active, FenceAction::off});
  REQUIRE(pair.runs_on("VIP") == other);  // solo, while its view still holds the dead boot
  pair.step(other, StreamClosed{});
  pair.step(other, StreamOpened{pair.transport});
  pair.boot(active, "the next life");
  pair.meet();  // a first view over the new connection: it tells of nobody but the own daemon that it is new
  pair.advance(40s);
  CHECK(pair.state(other).nodes.at(active).membership == Membership::joined);
  CHECK(pair.state(active).nodes.at(other).membership == Membership::joined);
  CHECK(pair.runs_on("VIP") == other);
  CHECK_FALSE(pair.powered_off.contains(other));
}

TEST_CASE("members: in a new ring of the same two nodes an order of the old one is begun by neither",
          "[node][S9][PM12]") {
  Serving pair;
  REQUIRE_FALSE(pair.act(n1, MoveResource{"hagroup", n1}).error);
  pair.advance(1s);
  std::optional<StreamMessage> order;
  pair.spy = [&](const StreamMessage& message) {
    if (order || !std::holds_alternative<Order>(message.body)) return;
    order = message;
    pair.wire_cut = true;
  };
  AdminRequest move;
  move.body = ClusterAction{MoveResource{"hagroup", n4}};
  pair.ask(n1, move);
  REQUIRE(order);
  REQUIRE(order->sender == n1);
  pair.node(n1).operations.clear();
  pair.step(n1, ViewChanged{order->ring + 1, {n1, n4}, {}, {}});
  pair.step(n1, Delivered{*order});
  CHECK(pair.node(n1).operations.empty());
}

TEST_CASE("members: in a new ring of the same two nodes nothing is committed before the hellos", "[node][S3][PM12]") {
  Serving pair;
  pair.node(n4).disk_slow = true;
  AdminRequest change;
  change.body = timeout_edit("77s");
  pair.ask(n4, change);
  const ConfigPosition before = pair.node(n4).core->committed().position;
  pair.step(n4, ViewChanged{99, {n1, n4}, {}, {}});
  pair.flush_disk(n4);
  pair.run();
  CHECK(pair.node(n4).core->committed().position == before);
}

TEST_CASE("members: quorum that has told of the newest ring already is not waited for", "[node][L1]") {
  Serving pair;
  pair.step(pair.other, QuorumChanged{true, false, {n1, n4}, 99});
  pair.node(pair.active).up = false;
  pair.hear_only(pair.other);
  pair.step(pair.other, ViewChanged{99, {pair.other}, {{pair.active, LeaveReason::node_down}}, {}});
  pair.advance(60s);
  CHECK(pair.runs_on("VIP") == pair.other);
}

TEST_CASE("members: the peer's silence counts only since this duetd is in the group itself", "[node][S4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).up = false;
  pair.step(active, StreamClosed{});
  pair.step(active, StreamOpened{pair.transport});
  pair.step(active, QuorumChanged{true, false, {n1, n4}});
  pair.advance(40s);  // that corosync stands still
  pair.hear_only(active);
  pair.step(active, ViewChanged{100, {active}, {}, {active}});
  pair.advance(28s);
  CHECK_FALSE(pair.powered_off.contains(other));
  pair.advance(30s);
  CHECK(pair.powered_off.contains(other));
}

TEST_CASE("members: so does the wait for a peer that has not been seen since the start", "[node][S4]") {
  Serving pair;
  pair.separate();
  pair.node(n4).up = false;
  pair.boot(n1, "the next life");
  pair.step(n1, QuorumChanged{true, false, {n1}});
  pair.advance(130s);  // corosync stands still
  pair.alone(n1);
  pair.advance(110s);
  CHECK_FALSE(pair.powered_off.contains(n4));
  pair.advance(60s);
  CHECK(pair.powered_off.contains(n4));
}

TEST_CASE("members: a stream that has stood still is no silence of the peer, whatever comes back first", "[node][S4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.advance(3s);
  pair.meet();  // in this ring it knows that it is favoured, and would not wait
  std::vector<StreamMessage> stuck;
  pair.spy = [&](const StreamMessage& message) {
    if (message.sender == pair.active) stuck.push_back(message);
  };
  pair.wire_cut = true;
  AdminRequest cleanup;
  cleanup.body = ClusterAction{CleanupResource{}};
  pair.ask(active, cleanup);
  pair.advance(40s);
  const StreamMessage first = stuck.at(0);
  REQUIRE_FALSE(std::holds_alternative<Tick>(first.body));
  pair.step(active, Delivered{first});
  pair.run();
  CHECK_FALSE(pair.powered_off.contains(other));
}

// SPDX-License-Identifier: Apache-2.0
// The attributes that agents write: when a write is answered, and how it reaches the other node.
#include "core/model/state/node_attributes.hpp"
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

std::string shared_value(Pair& pair, NodeId observer, const AttributeKey& key) {
  const std::string* value = attribute_in_force(pair.state(observer), key);
  return value != nullptr ? *value : "unset";
}

AdminRequest writing(const AttributeKey& key, const std::string& value) {
  AdminRequest request;
  request.body = ClusterAction{WriteAttribute{key, value}};
  return request;
}

}  // namespace

TEST_CASE("attributes: a write reaches both nodes, and an unchanged one costs nothing", "[node]") {
  Fenced pair;
  pair.write(n1, "pingd", "1");
  CHECK(shared_value(pair, n4, {AttributeKind::transient, n1, "pingd"}) == "1");
  const int writes = pair.node(n1).asked_to_write;
  int messages = 0;
  pair.spy = [&](const StreamMessage&) { ++messages; };
  pair.write(n1, "pingd", "1");
  CHECK(messages == 0);
  CHECK(pair.node(n1).asked_to_write == writes);
}

TEST_CASE("attributes: a permanent write is answered when it is durable", "[node][RM5]") {
  Fenced pair;
  pair.node(n1).disk_slow = true;
  const auto client = pair.ask(n1, writing({AttributeKind::permanent, n4, "master-db"}, "-1000"));
  pair.advance(1500ms);
  CHECK_FALSE(pair.node(n1).answers.contains(client));
  pair.flush_disk(n1);
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(client));
  CHECK_FALSE(pair.node(n1).answers[client].error);
}

TEST_CASE("attributes: a write is answered and read back while the peer is lost and not fenced", "[node]") {
  Fenced pair;
  pair.fence_works = false;
  pair.lose(n4);
  const AttributeKey key{AttributeKind::permanent, n4, "master-db"};
  const AdminReply reply = pair.act(n1, WriteAttribute{key, "-1000"});
  CHECK_FALSE(reply.error);
  CHECK(reply.emergency);
  CHECK(pair.node(n1).core->view(pair.now, {}).state.attributes.at(key).in_force == "-1000");
}

TEST_CASE("attributes: the promotion lock has one holder, whose new duetd learns that the peer has it", "[node]") {
  Fenced pair;
  const AttributeKey lock{AttributeKind::cluster, {}, promotion_lock_name("db")};
  REQUIRE_FALSE(pair.act(n1, WriteAttribute{lock, "server1"}).emergency);
  CHECK(pair.act(n4, WriteAttribute{lock, "server4"}).error);
  pair.lose(n1, LeaveReason::process_down);
  pair.restart(n1);
  pair.meet();
  CHECK_FALSE(pair.act(n1, WriteAttribute{lock, "server1"}).emergency);
}

TEST_CASE("attributes: after a power cut of both, only the permanent ones remain", "[node]") {
  Fenced pair;
  const AttributeKey permanent{AttributeKind::permanent, n4, "a"};
  REQUIRE_FALSE(pair.act(n1, WriteAttribute{permanent, "kept"}).error);
  pair.write(n1, "b", "lost");
  pair.separate();
  pair.boot(n1, std::string(64, 'c'));
  pair.boot(n4, std::string(64, 'd'));
  pair.meet();
  CHECK(shared_value(pair, n4, permanent) == "kept");
  CHECK(shared_value(pair, n4, {AttributeKind::transient, n1, "b"}) == "unset");
  CHECK(pair.node(n1).disk.attributes.size() == 1);
}

TEST_CASE("attributes: a node that stops everything and leaves loses its transient ones", "[node]") {
  Fenced pair;
  const AttributeKey permanent{AttributeKind::permanent, n4, "a"};
  const AttributeKey hidden{AttributeKind::hidden, n4, "b"};
  for (const AttributeKey& key : {permanent, hidden}) REQUIRE_FALSE(pair.act(n1, WriteAttribute{key, "1"}).error);
  for (const NodeId id : {n1, n4}) pair.write(id, "c", "1");
  pair.node(n4).disk_slow = GENERATE(false, true);
  pair.step(n4, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(n4).stopped == "");
  pair.lose(n4, LeaveReason::leave);
  pair.node(n4).disk_slow = false;
  pair.restart(n4);
  pair.meet();
  for (const NodeId id : {n1, n4}) {
    CHECK(shared_value(pair, id, permanent) == "1");
    CHECK(shared_value(pair, id, hidden) == "unset");
    CHECK(shared_value(pair, id, {AttributeKind::transient, n4, "c"}) == "unset");
    CHECK(shared_value(pair, id, {AttributeKind::transient, n1, "c"}) == "1");
  }
}

TEST_CASE("attributes: the last node to leave waits until its disk has lost the transient ones", "[node]") {
  Fenced pair;
  pair.write(n1, "c", "1");
  pair.step(n4, StopWanted{});
  pair.advance(2s);
  pair.lose(n4, LeaveReason::leave);
  pair.node(n1).disk_slow = true;
  pair.step(n1, StopWanted{});
  pair.advance(500ms);
  CHECK_FALSE(pair.node(n1).stopped);
  pair.flush_disk(n1);
  pair.run();
  REQUIRE(pair.node(n1).stopped == "");
  pair.node(n1).disk_slow = false;
  pair.separate();
  for (const NodeId id : {n1, n4}) pair.restart(id);
  pair.meet();
  CHECK(shared_value(pair, n4, {AttributeKind::transient, n1, "c"}) == "unset");
}

TEST_CASE("attributes: a node that leaves its primary running keeps the score", "[node]") {
  Database pair;
  pair.serve();
  pair.change({SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
  pair.step(n1, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(n1).stopped == "");
  pair.lose(n1, LeaveReason::leave);
  pair.restart(n1);
  pair.meet();
  CHECK(shared_value(pair, n4, {AttributeKind::transient, n1, "master-db"}) != "unset");
}

TEST_CASE("attributes: what a node wrote alone is published before its join report", "[node][RM3]") {
  Fenced pair;
  pair.lose(n1);
  pair.advance(30s);
  const AttributeKey key{AttributeKind::permanent, n1, "master-db"};
  REQUIRE_FALSE(pair.act(n4, WriteAttribute{key, "-1000"}).error);
  pair.separate();
  pair.boot(n1, std::string(64, 'c'));
  pair.boot(n4, std::string(64, 'd'));
  Words sent;
  pair.spy = [&](const StreamMessage& message) {
    if (message.sender != n4) return;
    if (std::holds_alternative<AttributeWrite>(message.body)) sent.emplace_back("attribute");
    if (std::holds_alternative<JoinReport>(message.body)) sent.emplace_back("report");
  };
  pair.meet();
  CHECK(sent == Words{"attribute", "report"});
  CHECK(shared_value(pair, n1, key) == "-1000");
}

TEST_CASE("attributes: a red node keeps only what allows unhealthy nodes", "[node]") {
  Database pair;
  pair.serve();
  pair.write(n1, "#health-disk", "red");
  CHECK(pair.promoted_on() == n1);
  pair.change({SetAttributes{AttributeScope::properties, {{"node-health-strategy", "migrate-on-red"}}}});
  CHECK(pair.runs_on("db") == n4);
  CHECK(pair.runs_on("ip") == n4);
  pair.change({UpdateResource{"db-clone", {}, {{"allow-unhealthy-nodes", "true"}}, {}}});
  CHECK(pair.node(n1).running["db"]);
}

TEST_CASE("attributes: deleted ones make room, but only once both disks have the deletion", "[node]") {
  Fenced pair;
  const AttributeKind kind = GENERATE(AttributeKind::permanent, AttributeKind::transient);
  const bool peer_stores = GENERATE(true, false);
  pair.node(n4).disk_slow = !peer_stores;
  for (int number = 0; number < 520; ++number) {
    AdminRequest request = writing({kind, n1, "job-" + std::to_string(number)}, "1");
    pair.ask(n1, request);
    std::get<WriteAttribute>(std::get<ClusterAction>(request.body)).value.reset();
    pair.ask(n1, request);
    pair.run();
  }
  CHECK(pair.state(n1).attributes == pair.state(n4).attributes);
  CHECK(pair.node(n1).disk.attributes.size() == pair.state(n1).attributes.size());
  CHECK((pair.state(n1).attributes.size() < 520) == peer_stores);
}

TEST_CASE("attributes: a change is the cause of the operations that follow from it", "[node]") {
  Database pair;
  pair.serve();
  pair.change({SetAttributes{AttributeScope::properties, {{"node-health-strategy", "migrate-on-red"}}},
               AddLocationRule{{"r", "db-clone", "uplink lt 0", Score::minus_infinity(), ""}}});
  const std::string name = GENERATE("#health-disk", "master-db", "uplink");
  pair.write(n1, name, "2000");
  pair.write(n1, name, "-INFINITY", GENERATE(0s, 1s));
  pair.advance(3s);
  REQUIRE(pair.runs_on("ip") == n4);
  auto events = pair.node(n4).core->events(0);
  CHECK(events.back().facts->outage.value().move.value().cause == MoveCause::rule);
  std::erase_if(events, [](const ClusterEvent& event) { return event.facts->outage.has_value(); });
  CHECK(std::ranges::find(events, events.back().cause, &ClusterEvent::number)->text ==
        name + " is now -INFINITY: checking");
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// What must reach the disk is written again until it is there, in the order in which it was owed.
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("writes: the marker of a commit reaches a disk that refused it at first", "[node][S3]") {
  Pair pair;
  pair.meet();
  pair.node(n4).disk_slow = true;
  AdminRequest request;
  request.body = timeout_edit("31s");
  const auto client = pair.ask(n1, request);
  pair.flush_disk(n4);  // prepared there; the marker comes next
  pair.run();
  REQUIRE(pair.node(n1).answers.contains(client));
  const ConfigPosition committed = pair.node(n4).core->committed().position;
  REQUIRE(pair.node(n4).disk.committed < committed);
  pair.node(n4).disk_fails = true;
  pair.flush_disk(n4);
  pair.node(n4).disk_slow = false;
  pair.advance(3s);
  CHECK(pair.node(n4).disk.committed < committed);
  pair.node(n4).disk_fails = false;
  pair.advance(2s);
  CHECK(pair.node(n4).disk.committed == committed);
}

TEST_CASE("writes: a disk that refuses is asked once a second, not in a loop", "[node]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.lose(other);
  pair.advance(10s);
  pair.boot(other, "boot-again");
  pair.node(active).disk_fails = true;
  const auto before = pair.node(active).asked_to_write;
  pair.meet();
  pair.advance(10s);
  CHECK(pair.node(active).asked_to_write - before < 40);
}

TEST_CASE("writes: what was owed before does not take back the solo epoch that has begun since", "[node][S3]") {
  Serving pair;
  const NodeId stays = pair.active;
  const NodeId leaves = pair.other;
  PairNode& disk = pair.node(stays);
  disk.disk_slow = true;
  pair.step(leaves, StopWanted{});
  pair.advance(1s);
  pair.lose(leaves, LeaveReason::process_down);
  pair.restart(leaves);
  pair.spy = [&](const StreamMessage& message) {  // back too early: that it has left is to be taken back, and cannot be
    if (!std::holds_alternative<Hello>(message.body) || message.sender != leaves) return;
    disk.disk_slow = false;
    pair.flush_disk(stays);
    disk.disk_fails = true;
  };
  pair.meet();
  REQUIRE(pair.state(stays).joined().size() == 1);
  pair.device_answers = [&](NodeId, const RunFenceAgent& call) {
    if (call.action == "off") disk.disk_fails = false;
    return std::nullopt;
  };
  pair.lose(leaves);
  pair.advance(10s);
  REQUIRE(pair.state(stays).solo);
  pair.restart(stays);
  pair.alone(stays);
  CHECK(pair.state(stays).solo);
}

TEST_CASE("writes: what is owed to a disk that refuses has a maximum, at which duetd begins anew", "[node][S22]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}).error);
  PairNode& node = pair.node(pair.active);
  node.next_exit["haproxy stop"] = 1;
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", "on"}}}}).error);
  node.disk_fails = true;
  for (int i = 0; i < 2100 && !node.stopped; ++i) {  // each takes the mark of the failed stop away, and sets it again
    node.next_exit["haproxy stop"] = 1;
    AdminRequest request;
    request.body = ClusterAction{CleanupResource{ObjectId{"haproxy"}, std::nullopt, false, false}};
    pair.ask(pair.other, request);
  }
  CHECK(node.stopped == "too many writes to the disk have failed");
}

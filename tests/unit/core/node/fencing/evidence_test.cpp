// SPDX-License-Identifier: Apache-2.0
// Evidence: durable before it is used, durable over a restart (S20).
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("evidence: nothing is taken over before the record of the fencing is on disk", "[node][S20]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_slow = true;
  pair.lose(active);
  for (int i = 0; i < 100 && !pair.powered_off.contains(active); ++i) pair.advance(100ms);
  REQUIRE(pair.powered_off.contains(active));
  pair.advance(1s);
  CHECK_FALSE(pair.runs_on("VIP"));
  pair.node(other).disk_slow = false;
  pair.flush_disk(other);
  pair.advance(1s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.state(other).solo);
}

TEST_CASE("evidence: what was proved to an earlier boot of a node proves nothing to the next one", "[node][S3e][R19]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.step(other, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(other).stopped);
  pair.lose(other, LeaveReason::leave);
  REQUIRE(pair.state(active).solo);
  pair.boot(active, "again");
  pair.alone(active);  // quorate, because corosync still sees the other machine; its duetd may have served meanwhile
  pair.advance(60s);
  CHECK_FALSE(pair.runs_on("VIP"));
  CHECK(pair.powered_off.empty());
  pair.advance(70s);
  CHECK(pair.powered_off.contains(other));  // S4(e)
  CHECK(pair.runs_on("VIP") == active);
}

TEST_CASE("evidence: a disk that fails does not keep the survivor from serving, only from committing", "[node]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_fails = true;
  pair.lose(active);
  pair.advance(10s);
  CHECK(pair.runs_on("VIP") == other);
  CHECK_FALSE(pair.state(other).solo);
  CHECK(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "9s"}}}}).error);
}

TEST_CASE("evidence: changes are possible alone when the disk that refused the evidence works again", "[node][L10]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_fails = true;
  pair.lose(active);
  pair.advance(10s);
  REQUIRE(pair.runs_on("VIP") == other);
  pair.node(other).disk_fails = false;
  pair.advance(2s);
  CHECK(pair.state(other).solo);
  CHECK_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "9s"}}}}).error);
  pair.restart(other);
  pair.alone(other);
  CHECK(pair.state(other).nodes.at(active).evidence);
}

TEST_CASE("evidence: a fencing that somebody asks for has its answer while the record of the last one is owed",
          "[node][L8]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_fails = true;
  pair.lose(active);
  pair.advance(10s);
  REQUIRE(pair.runs_on("VIP") == other);
  pair.fence_is_slow = true;
  AdminRequest request;
  request.body = ClusterAction{FenceNode{active, FenceAction::off}};
  const auto client = pair.ask(other, request);
  pair.advance(3s);  // the disk is due to be asked again, and waits for the end of the fencing
  pair.fence_is_slow = false;
  const std::size_t calls = pair.node(other).fence_calls.size();
  pair.answer_fencing();
  pair.advance(3s);
  REQUIRE(pair.node(other).answers.contains(client));
  CHECK_FALSE(pair.node(other).answers.at(client).error);
  CHECK(pair.node(other).fence_calls.size() == calls + 1);  // the question if it is off
}

TEST_CASE("evidence: alone nothing begins any more when the disk answers after the peer has come back", "[node][S3]") {
  Serving pair;
  const NodeId active = pair.active;
  const NodeId other = pair.other;
  pair.node(other).disk_slow = true;
  pair.lose(active);
  pair.advance(10s);
  REQUIRE(pair.runs_on("VIP") == other);
  pair.boot(active, "again");
  pair.alone(active);  // it has a state of its own, and may be the donor
  pair.spy = [&](const StreamMessage& message) {
    if (!std::holds_alternative<Hello>(message.body) || message.sender != other) return;
    pair.node(other).disk_slow = false;
    pair.flush_disk(other);
  };
  pair.meet();
  pair.advance(5s);
  REQUIRE(pair.state(other).joined().size() == 2);
  CHECK_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "9s"}}}}).error);
  CHECK(pair.node(active).core->committed().hash == pair.node(other).core->committed().hash);
}

TEST_CASE("evidence: a boot that had joined and is not known to be down may run everything after a restart",
          "[node][S1][M33]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.fence_works = false;
  pair.lose(active);
  pair.boot(other, "boot-again");
  CHECK(pair.state(other).resources.at("VIP").on.at(active).may_run);
  CHECK(pair.state(other).nodes.at(active).unclean);
}

TEST_CASE("evidence: a disk that does not answer holds up the services for 2 s, and changes until it does",
          "[node][L9]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(other).disk_slow = true;
  pair.lose(active);
  pair.advance(10s);
  REQUIRE(pair.powered_off.contains(active));
  CHECK(pair.runs_on("VIP") == other);
  CHECK_FALSE(pair.state(other).solo);
  pair.node(other).disk_slow = false;
  pair.flush_disk(other);
  pair.run();
  CHECK(pair.state(other).solo);
  CHECK_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "9s"}}}}).error);
}

TEST_CASE("evidence: the survivor goes on alone after a restart of its duetd, not after one of its machine",
          "[node][S3][L14]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  const std::vector<ConfigEdit> change{SetAttributes{AttributeScope::properties, {{"stonith-timeout", "9s"}}}};
  pair.lose(active);
  pair.advance(10s);
  REQUIRE(pair.state(other).solo);
  pair.restart(other);
  pair.alone(other);
  CHECK(pair.state(other).solo);
  CHECK_FALSE(pair.edit(other, change).error);

  pair.boot(other, "boot-again");
  pair.alone(other);
  CHECK_FALSE(pair.state(other).solo);
  CHECK(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "8s"}}}}).error);
  // The way out that the refusal names.
  CHECK_FALSE(pair.act(other, ConfirmFenced{active}).error);
  CHECK_FALSE(pair.edit(other, {SetAttributes{AttributeScope::properties, {{"stonith-timeout", "8s"}}}}).error);
}

TEST_CASE("evidence: with fencing switched off, a peer that is back before the record is durable is not taken for down",
          "[node][S18]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const SetAttributes off{AttributeScope::properties, {{"stonith-enabled", "false"}}};
  REQUIRE_FALSE(pair.edit(n1, {off}).error);
  pair.node(n1).disk_slow = true;
  pair.lose(n4);
  pair.advance(1s);
  REQUIRE_FALSE(pair.node(n1).unanswered.empty());
  pair.node(n4).up = true;
  pair.meet();
  pair.node(n1).disk_slow = false;
  pair.flush_disk(n1);
  pair.run();
  pair.advance(5s);
  CHECK_FALSE(pair.state(n1).nodes.at(n4).evidence);
  CHECK(pair.state(n1).joined().size() == 2);
}

TEST_CASE("evidence: a word that is refused because the node is back does not stay on the disk", "[node][S1][S21]") {
  Serving pair;
  pair.fence_works = false;
  pair.lose(n4);
  pair.advance(1s);
  pair.node(n1).disk_slow = true;
  AdminRequest confirm;
  confirm.body = ClusterAction{ConfirmFenced{n4}};
  const auto client = pair.ask(n1, confirm);
  pair.step(n1, ViewChanged{100, {n1, n4}, {}, {n4}});  // and no hello follows
  pair.node(n1).disk_slow = false;
  pair.flush_disk(n1);
  pair.run();
  REQUIRE(pair.node(n1).answers.at(client).error);
  pair.restart(n1);
  pair.alone(n1);
  CHECK_FALSE(pair.state(n1).nodes.at(n4).evidence);
}

TEST_CASE("evidence: a node that was set up alone does not take the other one for down in its next boot",
          "[node][S3e]") {
  Pair pair;
  pair.node(n4).up = false;
  pair.alone(n1);
  REQUIRE_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
  pair.tutorial();
  REQUIRE(pair.runs_on("VIP") == n1);
  pair.boot(n1, "boot1-again");
  pair.alone(n1);
  pair.advance(100s, 1s);
  CHECK_FALSE(pair.runs_on("VIP"));
  CHECK(pair.state(n1).nodes.at(n4).unclean);
  SECTION("until it has fenced that one") {
    pair.advance(60s, 1s);
    CHECK(pair.powered_off.contains(n4));
  }
  SECTION("until somebody says so again") {
    CHECK_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
  }
  SECTION("until that one has joined") {
    pair.restart(n4);
    pair.meet();
  }
  pair.advance(2s);
  CHECK(pair.runs_on("VIP"));
}

TEST_CASE("evidence: a fencing after the administrator's word leaves changes possible", "[node][L14]") {
  Pair pair;
  pair.node(n4).up = false;
  pair.alone(n1);
  REQUIRE_FALSE(pair.act(n1, ConfirmFenced{n4}).error);
  pair.tutorial();
  REQUIRE_FALSE(pair.act(n1, FenceNode{n4, FenceAction::off}).error);
  CHECK_FALSE(pair.edit(n1, timeout_edit("31s")).error);
}

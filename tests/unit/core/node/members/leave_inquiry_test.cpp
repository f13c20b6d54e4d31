// SPDX-License-Identifier: Apache-2.0
// After a boot, the peer's clean leave counts again only with the farewell of the very duetd that has left.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct StoppedPeerPair : Serving {
  void stop_n4() {
    step(n4, StopWanted{});
    advance(3s);
    REQUIRE(node(n4).stopped == "");
    farewell = node(n4).core->farewell().value();
    lose(n4, LeaveReason::leave);
  }
  /// corosync still runs on n4.
  void reboot_n1() {
    boot(n1, "again " + std::to_string(++boots));
    alone(n1);
    step(n1, QuorumChanged{true, false, {n1, n4}, 100});
  }
  void reply(Result<Incarnation> answer) {
    REQUIRE_FALSE(node(n1).inquiries.empty());
    step(n1, FarewellAnswered{node(n1).inquiries.back().question, std::move(answer)});
    advance(500ms);
  }
  /// When startup-fence-wait is over.
  bool is_n4_fenced() {
    advance(200s, 500ms);
    return powered_off.contains(n4);
  }

  Incarnation farewell;
  int boots = 0;
};

}  // namespace

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: the farewell spares the peer, after each boot", "[node][S3e][S4]") {
  stop_n4();
  for (const char* timeout : {"70s", "80s"}) {
    reboot_n1();
    CHECK_FALSE(runs_on("VIP"));
    reply(farewell);
    CHECK(runs_on("VIP") == n1);
    CHECK_FALSE(edit(n1, timeout_edit(timeout)).error);
    CHECK_FALSE(is_n4_fenced());
  }
  restart(n4);
  meet();
  CHECK(state(n1).joined().size() == 2);
  CHECK(node(n4).core->committed().hash == node(n1).core->committed().hash);
}

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: no other answer counts", "[node][S3e]") {
  stop_n4();
  reboot_n1();
  SECTION("none") {}
  SECTION("a refusal") {
    reply(fail(Errc::not_found, "no farewell"));
  }
  SECTION("of another duetd") {
    reply(Incarnation{farewell.boot, farewell.start + 1});
  }
  SECTION("of another boot") {
    reply(Incarnation{BootId{node(n1).boot}, farewell.start});
  }
  SECTION("to another question") {
    step(n1, FarewellAnswered{node(n1).inquiries.back().question + 1, farewell});
  }
  SECTION("a late one") {
    advance(4s);
    reply(farewell);
  }
  SECTION("one that a new duetd has overtaken") {
    step(n1, ViewChanged{101, {n1, n4}, {}, {n4}});
    step(n1, ViewChanged{101, {n1}, {{n4, LeaveReason::process_down}}, {}});
    reply(farewell);
  }
  advance(5s);
  CHECK_FALSE(runs_on("VIP"));
  CHECK(is_n4_fenced());
}

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: the answer counts once it is stored", "[node][S20]") {
  stop_n4();
  reboot_n1();
  node(n1).disk_fails = true;
  reply(farewell);
  CHECK_FALSE(runs_on("VIP"));
  node(n1).disk_fails = false;
  advance(4s);
  reply(farewell);
  CHECK(runs_on("VIP") == n1);
  restart(n1);
  CHECK(state(n1).node(n4).evidence);
}

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: it covers nothing that was left running", "[node][S1]") {
  REQUIRE_FALSE(act(n1, MoveResource{"VIP", n4}).error);
  advance(3s);
  REQUIRE_FALSE(edit(n1, {UpdateResource{"VIP", {}, {{"is-managed", "false"}}, {}}}).error);
  stop_n4();
  reboot_n1();
  reply(farewell);
  REQUIRE_FALSE(edit(n1, {UpdateResource{"VIP", {}, {{"is-managed", ""}}, {}}}).error);
  CHECK_FALSE(is_n4_fenced());
  CHECK(runs_on("VIP") == n4);
}

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: a short startup-fence-wait lets the first answer come",
                 "[node][S4]") {
  REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::properties, {{"startup-fence-wait", "1s"}}}}).error);
  stop_n4();
  reboot_n1();
  advance(2s);
  CHECK_FALSE(powered_off.contains(n4));
  const bool answers = GENERATE(true, false);
  if (answers) reply(farewell);
  advance(30s);
  CHECK(powered_off.contains(n4) == !answers);
}

TEST_CASE_METHOD(StoppedPeerPair, "leave inquiry: only a recorded leave has a question or a farewell", "[node][S1]") {
  node(n1).disk_fails = true;
  step(n4, StopWanted{});
  advance(20s);
  REQUIRE(node(n4).stopped);
  CHECK_FALSE(node(n4).core->farewell());
  node(n1).disk_fails = false;
  reboot_n1();
  CHECK(node(n1).inquiries.empty());
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// A pair whose only fence device is fence_sbd, which always reports success.
#include <algorithm>

#include "tests/unit/core/node/pair.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::test {

namespace {

struct SbdPair : Serving {
  SbdPair() {
    REQUIRE_FALSE(edit(n1, {CreateDevice{{"disk", "fence_sbd", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}, {}, {}}},
                            DeleteObjects{{"vmfence"}}})
                      .error);
    pass(1s);
  }
  /// duet-execd repeats its report as a sign of life.
  void pass(Duration time) {
    for (; time > Duration{0}; time -= 1s) {
      for (const auto& [id, report] : reports) {
        if (node(id).up) step(id, ExecReplied{Fitness{{}, report}});
      }
      advance(1s);
    }
  }
  bool sent_message() {
    return std::ranges::any_of(node(other).fence_calls,
                               [](const std::string& call) { return call.starts_with("off"); });
  }
  std::string last_error() { return node(other).core->view(now, {}).fencing.at(0).last_error; }

  std::map<NodeId, SbdReport> reports{{n1, healthy_sbd("vm1")}, {n4, healthy_sbd("vm4")}};
};

}  // namespace

TEST_CASE_METHOD(SbdPair, "sbd: a node that has said that it would reset is fenced, also without disks", "[node][S7]") {
  if (GENERATE(false, true)) {
    for (SbdDisk& disk : reports[active].disks) disk.fault = "does not answer";
  }
  pass(1s);
  lose(active);
  pass(20s);
  CHECK(node(other).running["haproxy"]);
}

TEST_CASE_METHOD(SbdPair, "sbd: a takeover waits for what msgwait lacks", "[node][S7][SB1]") {
  const auto [msgwait_s, missing] = GENERATE(table<std::uint32_t, Duration>({{10, 5s}, {14, 1s}, {15, 0s}}));
  for (auto& [id, report] : reports) {
    for (SbdDisk& disk : report.disks) disk.msgwait_s = msgwait_s;
  }
  pass(2s);
  lose(active);
  for (int tenth = 0; tenth < 200 && !sent_message(); ++tenth) advance(100ms);
  const Instant reported = now;  // the agent of this pair answers at once
  while (now < reported + 10s && !state(other).node(active).evidence) advance(100ms);
  CHECK(now - reported == missing);
  pass(1s);
  CHECK(node(other).running["haproxy"]);
}

TEST_CASE_METHOD(SbdPair, "sbd: a new duetd relies on the peer's report only if its predecessor could", "[node][S7]") {
  const bool daemon_went_first = GENERATE(false, true);
  lose(active, daemon_went_first ? LeaveReason::process_down : LeaveReason::node_down);
  if (daemon_went_first) alone(other);
  replace(other, node(other).core->handover());
  alone(other);
  pass(40s);
  CHECK(sent_message() != daemon_went_first);
}

TEST_CASE_METHOD(SbdPair, "sbd: no message is sent that might not reset the node", "[node][S7]") {
  const char* expected = "";
  SECTION("its daemon has ended") {
    reports[active] = {};
    pass(1s);
    CHECK(node(active).running["haproxy"]);
    CHECK(state(other).node(other).fitness.lacks(Ability::fence));
    lose(active);
    expected = "the daemon is not running";
  }
  SECTION("it has other disks") {
    reports[active].disks[0].uuid = "D";
    pass(2s);
    CHECK(state(other).node(other).fitness.lacks(Ability::use_sbd));
    lose(active);
    expected = "do not share";
  }
  SECTION("corosync was stopped after duetd had gone") {
    lose(active, LeaveReason::process_down);
    pass(1s);
    alone(other);
    expected = "may have been stopped";
  }
  pass(20s);
  CHECK_FALSE(sent_message());
  CHECK_FALSE(node(other).running["haproxy"]);
  CHECK_THAT(last_error(), Catch::Contains(expected));
}

TEST_CASE_METHOD(SbdPair, "sbd: a node whose duetd stays away is fenced while its corosync runs", "[node]") {
  lose(active, LeaveReason::process_down);
  pass(50s);
  CHECK(node(other).running["haproxy"]);
}

TEST_CASE_METHOD(SbdPair, "sbd: a message proves nothing if the target's daemon has ended meanwhile", "[node][S7]") {
  fence_is_slow = true;
  AdminRequest request;
  request.body = ClusterAction{FenceNode{active}};
  ask(other, request);
  pass(1s);
  REQUIRE(sent_message());
  reports[active] = {};
  pass(1s);
  answer_fencing();
  pass(6s);  // the margin
  CHECK_FALSE(state(other).node(active).evidence);
  CHECK(std::ranges::any_of(node(other).log, [](const std::string& line) {
    return line.starts_with("fencing") && line.ends_with("the daemon is not running");
  }));
}

TEST_CASE_METHOD(SbdPair, "sbd: a node without it starts nothing, even as the only one", "[node]") {
  reports[other].fault = "it has no watchdog open";
  pass(1s);
  edit(n1, {SetNodeAttributes{{active}, {{"standby", "on"}}}});
  pass(5s);
  CHECK_FALSE(runs_on("haproxy"));
  reports[other].fault.clear();
  reports[other].disks[0].fault = "cannot be read";
  pass(3s);
  CHECK(runs_on("haproxy") == other);
}

TEST_CASE("sbd: nothing starts before duet-execd has reported on it", "[node]") {
  Serving pair;
  pair.edit(n1, {CreateDevice{{"disk", "fence_sbd", {}, {}, {}}}, CreateResource{primitive("new"), std::nullopt}});
  pair.advance(12s);
  CHECK_FALSE(pair.runs_on("new"));
  pair.edit(n1, {DeleteObjects{{"disk"}}});
  pair.advance(3s);
  CHECK(pair.runs_on("new"));
}

TEST_CASE_METHOD(SbdPair, "sbd: duet-execd knows whether the peer relies on it", "[node][S7]") {
  REQUIRE(node(active).sbd_relied_on);
  SECTION("a clean leave that leaves the resources running") {
    edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}});
    step(active, StopWanted{});
    pass(3s);
    REQUIRE(node(active).stopped == "");
  }
  SECTION("the peer is lost, and then fenced") {
    fence_is_slow = true;
    lose(other);
    pass(8s);
    CHECK(node(active).sbd_relied_on);
    fence_is_slow = false;
    answer_fencing();
    pass(20s);
  }
  SECTION("the peer has heard that the daemon has ended") {
    reports[active] = {};
    pass(1s);
  }
  CHECK_FALSE(node(active).sbd_relied_on);
}

}  // namespace duet::test

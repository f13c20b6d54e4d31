// SPDX-License-Identifier: Apache-2.0
// The reasons in `status`, `why` and `--wait`: what they quote, announce and advise.
#include "core/message/ipc_compat.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "status/status_text.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

using Catch::Contains;

TEST_CASE("reasons: the line for Nagios names ten services, so that its figures are not cut off", "[cli]") {
  StatusModel model;
  ItemStatus started;
  started.role = RunState::started;
  started.nodes = {"server1"};
  for (int n = 1; n <= 1000; ++n) model.resources.push_back({.id = "web" + std::to_string(n), .items = {started}});
  CHECK_THAT(check_line(model), Contains(", web10 on server1 and 990 more, ") && Contains("resources_started=1000;"));
}

TEST_CASE("reasons: a failure is quoted once and escaped once", "[cli][why][V14]") {
  FakeDaemon daemon;
  daemon.view = states().at(GENERATE("nowhere", "failed-start"))();
  // A peer may send its reason escaped or raw.
  std::string reason = GENERATE("keyword a\\b\\n\\x1b", "keyword a\\b\n\x1b");
  for (int words = GENERATE(0, 60); words > 0; --words) reason += " more";
  daemon.view.state.resources["VIP"].on[server4].failures.at(0).last.reason = reason;
  for (const char* command : {"status", "status --output-format=classic", "status --check", "why hagroup", "why health",
                              "why-not VIP server4"}) {
    const std::string out = duet(daemon, command).out;
    CAPTURE(command, out);
    CHECK_THAT(out, Contains("keyword a\\b\\n\\x1b") && !Contains("\x1b"));
    CHECK(out.find("keyword") == out.rfind("keyword"));
  }
}

TEST_CASE("reasons: why quotes the failure of a resource that runs again", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.resources["haproxy"].on[server1].failures = {failure(Action::monitor, 60s, 1, 7, "disk is full")};
  CHECK_THAT(duet(daemon, "why haproxy").out, Contains("disk is full"));
}

TEST_CASE("reasons: a resource on a node that it has had fenced asks for a cleanup", "[cli][why][S23]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.state.resources["haproxy"].on[server1].caused_fencing = true;
  CHECK_THAT(duet(daemon, "why health").out,
             Contains("haproxy runs on server1 although") && Contains("duet resource cleanup haproxy"));
}

TEST_CASE("reasons: a node that is down is explained without internal words", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("took-over")();
  daemon.view.state.nodes[server1].evidence->kind =
      GENERATE(EvidenceKind::new_boot, EvidenceKind::clean_leave, EvidenceKind::fencing_disabled);
  daemon.view.state.fencing.at(0).cause = CauseKind::stop_failed;
  for (const char* command : {"why server1", "why VIP"}) {
    CHECK_THAT(duet(daemon, command).out, Contains("down") && !Contains("_") && !Contains("E3-"));
  }
}

TEST_CASE("reasons: a slow stop announces a fencing only if one would follow", "[cli][why]") {
  FakeDaemon daemon;
  ClusterView& view = daemon.view = states().at("standby-moving")();
  view.stops = {{"haproxy", server1, 100, 60'000}};
  CHECK_THAT(duet(daemon, "status").out, !Contains("times out"));
  view.stops[0].elapsed_ms = 13'000;
  ResourceState& resource = view.state.resources["haproxy"];
  std::string expected = "times out in 47s, then it counts as failed";
  SECTION("by default") {
    expected = "times out in 47s, then server1 is fenced";
  }
  SECTION("overdue") {
    view.stops[0].elapsed_ms = 61'000;
    expected = "is about to time out, then server1 is fenced";
  }
  SECTION("fencing is disabled") {
    view.effective.properties["stonith-enabled"] = "false";
  }
  SECTION("the other node is absent") {
    view.state.nodes[server4].membership = Membership::absent;
  }
  SECTION("the node was fenced for it before") {
    resource.on[server1].caused_fencing = true;
  }
  SECTION("on-fail=block") {
    Operation stop;
    stop.action = "stop";
    stop.on_fail = OnFail::block;
    for (Primitive& primitive : view.effective.primitives) primitive.operations = {stop};
  }
  SECTION("it has never run") {
    resource.unproven = true;
    resource.on[server1].failures = {failure(Action::start, 0s, Score::infinite, 1, "")};
  }
  for (const char* command : {"status", "why haproxy", "why hagroup"})
    CHECK_THAT(duet(daemon, command).out, Contains(expected));
  CHECK_THAT(duet(daemon, "status --output-format=classic").out, !Contains(expected));
}

TEST_CASE("reasons: --wait announces the timeout of a slow stop once", "[cli][wait]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  std::int64_t turn = 0;
  daemon.later = [&](ClusterView& view) {
    view.state.resources["haproxy"].on[server1].pending = PendingOp{{1, 9, server1}, Action::stop, ""};
    view.stops = {{"haproxy", server1, ++turn * 1000, 60'000}};
    if (turn < 6) return;
    view.stops.clear();
    for (const char* id : {"VIP", "haproxy"}) run_on(view, id, server4);
  };
  CHECK(duet(daemon, "resource move hagroup server4 --wait").err ==
        "haproxy: stopping on server1\nhaproxy: stop on server1 times out in 57s, then server1 is fenced\n");
}

TEST_CASE("reasons: a rule that bans a node shows its attribute, and is not to be deleted", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  ClusterConfig& config = daemon.view.effective;
  config.rules = {{"uplink", "hagroup", "pingd lt 1 or not_defined pingd", Score::minus_infinity()}};
  const auto says = [&](const char* value, const char* advice) {
    CHECK_THAT(duet(daemon, "why-not VIP server4").out, Contains(value) && Contains(advice) && !Contains("delete"));
  };
  says("): pingd is not set\n", "check what sets pingd on server4");
  Primitive& ping = config.primitives.emplace_back();
  ping.id = "reach";
  ping.agent = {"ocf", "pacemaker", "ping"};
  ping.parameters["host_list"] = "192.0.2.1";
  stop_everywhere(daemon.view, "reach");
  says("pingd is not set", "duet why reach");
  config.nodes.at(1).attributes = {{"pingd", "0"}, {"rack", "b"}, {"password", "sesame"}};
  says("pingd is 0", "restore the connection from server4 to 192.0.2.1");
  config.rules[0].expression = "rack ne a or pingd gt 5";
  says("): rack is b\n", "duet node attribute server4 rack=VALUE");
  config.rules[0].expression = "defined password";
  says("password is <hidden>", "password=VALUE");
  config.rules[0].expression = "#uname eq server4";
  says("#uname is server4", "always excludes");
}

TEST_CASE("reasons: the proposed group starts the address before the service", "[cli][messages]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, "resource create web Dummy").code == 0);
  CHECK_THAT(duet(daemon, "resource create ip ocf:heartbeat:IPaddr2 ip=192.168.122.101 cidr_netmask=24").err,
             Contains("group add GROUP ip web\n"));
}

TEST_CASE("reasons: why names a cancelled fencing", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("down-unfenced")();
  daemon.view.fencing.clear();
  daemon.view.warnings = {
      {.code = Code::fencing_cancelled, .node = "server1", .text = cancelled_fencing_warning("server1")}};
  CHECK_THAT(duet(daemon, "why server1").out, Contains("has cancelled its fencing"));
  CHECK_THAT(duet(daemon, "why server4").out, !Contains("cancelled"));
}

TEST_CASE("reasons: a new duetd does not reassure beside a fence device that does not answer", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("down-unfenced")();
  daemon.view.fencing = {{server1, CauseKind::lost, "", 0, "", 0}};
  const bool known = GENERATE(false, true);
  daemon.view.devices = {{"vmfence", server4, known, false, "", 0}};
  for (const char* command : {"why server1", "why VIP"}) {
    CHECK_THAT(duet(daemon, command).out,
               Contains(known ? "vmfence is failing" : "vmfence has not answered") && !Contains("No action"));
  }
}

TEST_CASE("reasons: a clean leave is not described as a crash", "[cli][why]") {
  FakeDaemon daemon;
  daemon.view = states().at("took-over")();
  daemon.view.state.nodes[server1].evidence->kind = EvidenceKind::clean_leave;
  daemon.view.state.nodes[server1].why = "its duetd is gone; the machine is still there";
  for (const char* command : {"why server1", "status --full"}) {
    CHECK_THAT(duet(daemon, command).out, Contains("left the cluster cleanly") && !Contains("is gone"));
  }
}

}  // namespace duet::cli::test

// SPDX-License-Identifier: Apache-2.0
// node reboot: the command, and the steps of duet-admind on views of the tutorial's cluster.
#include "core/codec/ipc_codec.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "daemon/admind/jobs/reboot_run.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test::reboots {

using Catch::Contains;

/// server1 reboots server4, which has the services. `after` lets a test spoil the outcome of a step.
struct Stage : admind::Nodes {
  Stage() { serve_on(server4); }
  Stage(Stage&&) = delete;  // `renewed` points to it
  void serve_on(NodeId node) {
    for (const char* id : {"VIP", "haproxy"}) run_on(view, id, node);
  }
  NodeState& target() { return view.state.nodes[server4]; }
  admind::NodeAnswer ask(const std::string& /*node*/, const NodeRequestBody& request, Duration /*limit*/) override {
    if (std::holds_alternative<AskDuetd>(request)) {
      ClusterView shown = view;
      if (starting_looks-- > 0) shown.state.nodes[server1] = {};
      const Bytes bytes = encode(IpcReply{1, shown});
      return DuetdAnswer{{bytes.begin(), bytes.end()}};
    }
    if (std::holds_alternative<ControlCluster>(request)) steps += "start ";
    const auto* order = std::get_if<RebootMachine>(&request);
    if (order != nullptr && is_locked) return fail(Errc::busy, "apt blocks a shutdown");
    if (order == nullptr || order->step == RebootStep::check) return {};
    CHECK(order->boot == target().incarnation.boot);
    const bool leaves = order->step == RebootStep::leave;
    steps += leaves ? "leave " : "reboot ";
    serve_on(server1);
    target().membership = leaves ? Membership::absent : Membership::joined;
    target().evidence.reset();
    if (leaves) target().evidence = Evidence{EvidenceKind::clean_leave, server4, order->boot, "E5-1", "", {}};
    if (!leaves) target().incarnation.boot = BootId{std::string(64, 'f')};
    if (after.contains(order->step)) after.at(order->step)();
    return {};
  }
  [[nodiscard]] std::string self() const override { return "server1"; }
  [[nodiscard]] bool is_self(const std::string& node) const override { return node == "server1"; }

  /// The steps that were ordered, and the error.
  std::string run() {
    Instant now;
    const RebootJob job{.runner_boot = view.state.node(server1).incarnation.boot,
                        .target_boot = target().incarnation.boot,
                        .time_left = 40s,
                        .force = force};
    admind::RebootRun reboot{*this,
                             "server4",
                             job,
                             {[&] { return now; }, [&](Duration time) { now = now + time; }, [](const std::string&) {},
                              [&] { return is_cancelled; },
                              [&] {
                                renewed();
                                return renewal;
                              }}};
    const auto done = reboot.run();
    return steps + (done ? "done" : "| " + done.error().what + ": " + done.error().why);
  }

  ClusterView view = tutorial_view();
  std::map<RebootStep, std::function<void()>> after;
  bool is_cancelled = false;
  bool force = false;
  Result<void> renewal = {};
  bool is_locked = false;  ///< by logind
  int starting_looks = 0;  ///< so many views come from a duetd that has not joined yet
  std::function<void()> renewed = [this] {
    for (auto& [id, node] : view.state.nodes) {
      if (node.fitness.readiness) ++node.fitness.readiness->round;
    }
  };
  std::string steps;
};

TEST_CASE("node reboot: the reboot needs Health OK, a recorded leave and a serving peer", "[cli][reboot]") {
  Stage stage;
  auto& after_leave = stage.after[RebootStep::leave] = [] {};
  std::string expected = "leave start | server4 is not rebooted";
  SECTION("all is well") {
    expected = "leave reboot done";
  }
  SECTION("a warning") {
    stage.view.warnings = {{.text = "a link is down"}};
    expected = "| server4 is not rebooted: the health is not OK: a link is down";
  }
  SECTION("a certificate that expires") {
    stage.view.warnings = {{.code = Code::certificate_expiring, .text = "a certificate expires"}};
    expected = "leave reboot done";
  }
  SECTION("a server that hangs on the node") {
    stage.target().fitness.hung = {"haproxy"};
    expected = "leave reboot done";
  }
  SECTION("a corosync that would not start") {
    stage.target().fitness.add({Ability::join, rejected_corosync_conf, true});
    expected = "| server4 is not rebooted: the health is not OK: server4 may soon be unable to join the cluster: coro";
  }
  SECTION("a file that only a fresh report shows to differ") {
    stage.renewed = [&, renew = stage.renewed] {
      renew();
      stage.view.unequal_files = {"haproxy.cfg"};
    };
    expected = "| server4 is not rebooted: the file haproxy.cfg differs";
  }
  SECTION("a duetd that does not answer") {
    stage.renewal = fail(Errc::timeout, "no answer in time");
    expected = "| server4 is not rebooted: duetd of server1 has not renewed the readiness: no answer in time";
  }
  SECTION("no fresh report") {
    stage.target().fitness.readiness.emplace().round = 1;
    stage.renewed = [] {};
    expected = "| server4 is not rebooted: the job has expired: server4 has not finished examining";
  }
  SECTION("a lock that is taken during the leave") {
    after_leave = [&] { stage.is_locked = true; };
    expected += ", and the cluster was started there again: server4: apt blocks";
  }
  SECTION("a reload of duetd") {
    after_leave = [&] { stage.starting_looks = 8; };
    expected = "leave reboot done";
  }
  SECTION("a service that may run only there") {
    stage.view.effective.locations.push_back({"ban", "hagroup", server1, Score::minus_infinity()});
    after_leave = [&] {
      for (const char* id : {"VIP", "haproxy"}) stop_everywhere(stage.view, id);
    };
    stage.after[RebootStep::reboot] = [&] { stage.serve_on(server4); };
    stage.force = GENERATE(false, true);
    expected = stage.force ? "leave reboot done" : "| server4 is not rebooted: the health is not OK";
  }
  SECTION("a service that may run only on the node that stays") {
    stage.view.effective.locations.push_back({"ban", "hagroup", server4, Score::minus_infinity()});
    stage.serve_on(server1);
    expected = "leave reboot done";
  }
  SECTION("no record") {
    after_leave = [&] { stage.target().evidence.reset(); };
  }
  SECTION("another boot") {
    after_leave = [&] { stage.target().evidence->boot = BootId{std::string(64, 'e')}; };
  }
  SECTION("left running") {
    after_leave = [&] { stage.target().evidence->left_running = {"VIP"}; };
  }
  SECTION("no service") {
    after_leave = [&] { stop_everywhere(stage.view, "haproxy"); };
  }
  SECTION("restarted after a failure") {
    after_leave = [&] {
      stage.view.state.resources["haproxy"].on[server1].failures = {failure(Action::monitor, 60s, 1, 7, "")};
    };
  }
  SECTION("no node for the service") {
    after_leave = [&] {
      stop_everywhere(stage.view, "haproxy");
      stage.view.effective.locations.push_back({"ban", "haproxy", server1, Score::minus_infinity()});
    };
    expected += ", and the cluster was started there again: haproxy is not running";
  }
  SECTION("cancelled") {
    after_leave = [&] { stage.is_cancelled = true; };
  }
  CHECK_THAT(stage.run(), Catch::StartsWith(expected));
}

TEST_CASE("node reboot: the job fails without a new boot and Health OK, or at a fencing", "[cli][reboot]") {
  Stage stage;
  const BootId old = stage.target().incarnation.boot;
  auto& after_reboot = stage.after[RebootStep::reboot];
  std::string expected = "the job has expired";
  SECTION("not back") {
    after_reboot = [&] { stage.target().membership = Membership::absent; };
  }
  SECTION("a warning") {
    after_reboot = [&] { stage.view.warnings = {{.text = "a link is down"}}; };
  }
  SECTION("the same boot") {
    after_reboot = [&] { stage.target().incarnation.boot = old; };
    expected = "without a reboot";
  }
  SECTION("a fencing") {
    after_reboot = [&] {
      stage.view.state.fencing.push_back({"F1", server4, server1, old, {}, {}, FenceOutcome::succeeded, "vmfence", ""});
    };
    expected = "lost or fenced";
  }
  CHECK_THAT(stage.run(), Contains("server1 is left as it is") && Contains(expected));
}

TEST_CASE("node reboot: --all begins with the idle node, and follows the job to it", "[cli][reboot]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    SetupResult result;
    const bool is_first = std::get<ControlRebootOn>(request).node == "server1";
    result.reboot = {.state = is_first ? RebootState::handed_over : RebootState::ended, .id = "1", .lines = {"one"}};
    if (!is_first) result.reboot->lines.emplace_back("two");
    return result;
  };
  CHECK(duet(daemon, "node reboot").code == 64);
  CHECK(duet(daemon, "node reboot server1 --all").code == 64);
  const auto done = duet(daemon, "node reboot --all");
  CHECK(done.code == 0);
  CHECK(done.out == "one\ntwo\n");
  CHECK(setup_of<ControlRebootOn>(daemon, 1).request.job.target_boot ==
        daemon.view.state.node(server4).incarnation.boot);
}

TEST_CASE("node reboot: the guard refuses what it refuses of a standby, for either node of --all", "[cli][reboot]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK_THAT(duet(daemon, "node reboot server1 --dry-run").out,
             Contains("VIP would move") && Contains("Would reboot server1."));
  daemon.view.state.nodes[server4].fitness.readiness = {.round = 1, .faults = {{"haproxy", "it is masked"}}};
  const Printed standby = duet(daemon, "node standby server1");
  REQUIRE(standby.code == 107);
  for (const char* line : {"node reboot server1", "node reboot --all"}) {
    daemon.later = [](ClusterView& view) { ++view.state.nodes[server4].fitness.readiness->round; };
    const Printed refused = duet(daemon, line);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Contains("hagroup would be left down: server4 is not ready for haproxy"));
  }
  for (const SetupRequestBody& request : daemon.admind.requests) {
    const auto* reboot = std::get_if<ControlRebootOn>(&request);
    CHECK((reboot == nullptr || reboot->request.verb == RebootVerb::check));
  }
}

}  // namespace duet::cli::test::reboots

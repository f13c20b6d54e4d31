// SPDX-License-Identifier: Apache-2.0
// Actions by hand: what is run, what is told, and above all what is refused.
#include "cli/agents/by_hand.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

using Catch::Contains;

namespace {

/// The tutorial's cluster with everything unmanaged and stopped.
FakeDaemon free_and_stopped() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* id : {"VIP", "haproxy"}) {
    stop_everywhere(daemon.view, id);
    for (auto& primitive : daemon.view.effective.primitives) primitive.meta["is-managed"] = "false";
  }
  return daemon;
}

struct Hand {
  std::vector<std::string> ran = {};
  int code = 0;
  Call call() {
    return {.root = true, .device = [this](const std::map<std::string, std::string>& what) {
              ran.push_back(what.at("action") + " " + what.at("resource"));
              return std::pair{code, std::string{"said\nocf-exit-reason:no interface\n"}};
            }};
  }
};

}  // namespace

TEST_CASE("debug-start: runs the agent, tells its words and its code, and has the cluster look", "[cli][debug]") {
  FakeDaemon daemon = free_and_stopped();
  Hand hand;
  const auto done = duet(daemon, "resource debug-start haproxy", hand.call());
  CAPTURE(done.err);
  CHECK(done.code == 0);
  CHECK(done.out ==
        "Operation start for haproxy (systemd:haproxy) returned: 'ok' (0)\n  said\n"
        "  ocf-exit-reason:no interface\n");
  CHECK(hand.ran == std::vector<std::string>{"start haproxy"});
  REQUIRE(daemon.requests.size() == 1);
  const auto& look = action_of<CleanupResource>(daemon);
  CHECK(look.id == "haproxy");
  CHECK(look.node == server1);
  CHECK(look.refresh);
  CHECK(look.strict);

  hand.code = 5;
  const auto failed = duet(daemon, "resource debug-start VIP --full", hand.call());
  CHECK(failed.code == 5);
  CHECK_THAT(failed.out, Contains("returned: 'not installed' (5)") && Contains("OCF_RESOURCE_INSTANCE=VIP"));
  CHECK(daemon.requests.size() == 2);  // also then: something may have been left running
}

TEST_CASE("debug-start: refused unless it is proven to run nowhere", "[cli][debug][S1]") {
  Hand hand;
  const auto refused = [&](FakeDaemon daemon, const char* why) {
    const auto done = duet(daemon, "resource debug-start VIP", hand.call());
    CAPTURE(done.err, why);
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Contains(why));
    CHECK(hand.ran.empty());
    CHECK(daemon.requests.empty());
  };
  FakeDaemon managed = free_and_stopped();
  for (auto& primitive : managed.view.effective.primitives) primitive.meta.clear();
  refused(managed, "the cluster manages VIP");
  managed.view.effective.nodes[0].attributes["maintenance"] = "on";  // the other node may start it
  refused(managed, "the cluster manages VIP");

  for (const NodeId node : {server1, server4}) {
    FakeDaemon runs = free_and_stopped();
    run_on(runs.view, "VIP", node);
    refused(runs, node == server1 ? "server1" : "server4");
  }
  FakeDaemon unknown = free_and_stopped();
  unknown.view.state.resources["VIP"].on[server4].probed = false;
  refused(unknown, "not been probed on server4");

  FakeDaemon lost = free_and_stopped();
  run_on(lost.view, "VIP", server4);
  NodeState& gone = lost.view.state.nodes[server4];
  gone.membership = Membership::absent;
  gone.unclean = true;
  gone.evidence.reset();
  refused(lost, "server4");
}

TEST_CASE("debug-start: a change that is prepared while a node joins stops it only if that deletes it",
          "[cli][debug]") {
  FakeDaemon daemon = free_and_stopped();
  daemon.view.state.nodes[server4].membership = Membership::present;
  daemon.view.state.nodes[server4].reported = true;
  daemon.view.state.prepared.emplace().entry.config = daemon.view.effective;
  Hand hand;
  CHECK(duet(daemon, "resource debug-start VIP", hand.call()).code == 0);
  daemon.view.state.prepared->entry.config.primitives.clear();
  CHECK_THAT(duet(daemon, "resource debug-start VIP", hand.call()).err, Contains("a pending change deletes it"));
  CHECK(hand.ran.size() == 1);
}

TEST_CASE("debug-stop: only what the cluster leaves alone, debug-monitor always", "[cli][debug]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  Hand hand;
  CHECK(duet(daemon, "resource debug-stop VIP", hand.call()).code == 1);
  CHECK(hand.ran.empty());
  hand.code = 7;
  const auto looked = duet(daemon, "resource debug-monitor VIP", hand.call());
  CHECK(looked.code == 7);
  CHECK_THAT(looked.out, Contains("returned: 'not running' (7)"));
  CHECK(daemon.requests.empty());
  CHECK(duet(daemon, "resource debug-monitor VIP").code == 77);  // not root
  CHECK(duet(daemon, "resource debug-monitor hagroup", hand.call()).code == 105);

  daemon.view.effective.nodes[0].attributes["maintenance"] = "on";
  hand.code = 0;
  CHECK(duet(daemon, "resource debug-stop VIP --dry-run", hand.call()).out ==
        "The stop of VIP would run on server1.\nNothing was changed.\n");
  CHECK(duet(daemon, "resource debug-stop VIP", hand.call()).code == 0);
  CHECK(hand.ran == std::vector<std::string>{"monitor VIP", "stop VIP"});
}

TEST_CASE("by hand: units through systemctl, with OCF's exit codes, no agent that others can write", "[cli][debug]") {
  std::vector<std::string> command;
  int code = 3;
  const AgentRunner runner = [&](const AgentCall& call) -> Outcome<AgentOutput> {
    command = call.command;
    return AgentOutput{code, "inactive\n"};
  };
  AgentPaths paths;
  paths.ocf = "/tmp";  // everybody may write there
  const duet::test::TemporaryDirectory records;
  paths.records = records.path();
  OcfCall call;
  call.action = "monitor";
  const auto down = run_by_hand(paths, runner, {"systemd", "", "haproxy"}, call);
  REQUIRE(down);
  CHECK(down->exit_code == 7);
  CHECK(command == std::vector<std::string>{"/usr/bin/systemctl", "is-active", "haproxy.service"});
  call.action = "start";
  CHECK(run_by_hand(paths, runner, {"systemd", "", "haproxy"}, call)->exit_code == 1);
  CHECK(command.at(1) == "start");
  CHECK(std::filesystem::exists(paths.records + "/.gate-free/haproxy.service"));
  command.clear();
  CHECK_FALSE(run_by_hand(paths, runner, {"ocf", "..", "passwd"}, call));
  CHECK_FALSE(run_by_hand(paths, runner, {"ocf", "heartbeat", "nosuch"}, call));
  CHECK(command.empty());
}

}  // namespace duet::cli::test

// SPDX-License-Identifier: Apache-2.0
// Commands about where resources run that are not moves by name: relocate, utilization.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

using Catch::Contains;

TEST_CASE("relocate: moves what only stickiness keeps, and nothing else", "[cli][relocate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.resource_defaults["resource-stickiness"] = "1000";
  CHECK(duet(daemon, "resource relocate run").err == "unchanged\n");
  daemon.view.effective.locations = {{"best", "hagroup", server4, Score{100}}};

  const auto dry = duet(daemon, "resource relocate dry-run");
  CAPTURE(dry.out);
  CHECK(dry.code == 0);
  CHECK_THAT(dry.out, Contains("Stop haproxy server1") && Contains("VIP: server1 -> server4") &&
                          Contains("Nothing was changed."));
  CHECK(duet(daemon, "resource relocate show VIP").out == dry.out);
  CHECK(duet(daemon, "resource relocate run --dry-run").out == dry.out);
  CHECK(daemon.requests.empty());

  const auto run = duet(daemon, "resource relocate run VIP");
  CHECK(run.code == 0);
  CHECK(run.err == "hagroup: to server4\n");
  CHECK(daemon.requests.size() == 1);
  CHECK(action_of<MoveResource>(daemon).id == "hagroup");
  CHECK(action_of<MoveResource>(daemon).target == server4);
  CHECK(duet(daemon, "resource relocate run gone").code == 105);
}

TEST_CASE("relocate: --safe refuses to take others along", "[cli][relocate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.primitives.push_back({"web", {"ocf", "heartbeat", "Dummy"}, {}, {}, {}});
  run_on(daemon.view, "web", server1);
  daemon.view.effective.colocations = {{"with", "web", "hagroup", Score::infinity()}};
  daemon.view.effective.locations = {{"best", "hagroup", server4, Score{100}}};
  for (auto& primitive : daemon.view.effective.primitives) primitive.meta["resource-stickiness"] = "1000";
  const auto refused = duet(daemon, "resource relocate run hagroup --safe");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Contains("this would also stop web"));
  CHECK(daemon.requests.empty());
  CHECK(duet(daemon, "resource relocate run hagroup --safe --no-strict").code == 0);
}

TEST_CASE("relocate clear: gives up moves that wait for a node", "[cli][relocate]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK(duet(daemon, "resource relocate clear").err == "unchanged\n");
  for (const char* id : {"VIP", "haproxy"}) daemon.view.state.resources[id].preferred = server4;
  CHECK(duet(daemon, "resource relocate clear").code == 0);
  CHECK(daemon.requests.size() == 1);
  CHECK(action_of<MoveResource>(daemon).id == "hagroup");
  CHECK(action_of<MoveResource>(daemon).target == server1);
}

TEST_CASE("utilization: stored and shown, with the warning that it has no effect", "[cli][utilization]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto set = duet(daemon, "resource utilization VIP cpu=2 memory=512");
  CHECK(set.code == 0);
  CHECK_THAT(set.err, Contains("Warning: utilization is stored but has no effect"));
  CHECK(duet(daemon, "resource utilization").out == "Resource Utilization:\n VIP: cpu=2 memory=512\n");
  CHECK(duet(daemon, "resource utilization haproxy").out == "Resource Utilization:\n");
  const auto removed = duet(daemon, "resource utilization VIP cpu=");
  CHECK(removed.err.empty());
  CHECK(duet(daemon, "resource utilization VIP").out == "Resource Utilization:\n VIP: memory=512\n");

  CHECK(duet(daemon, "node utilization server1 cpu=4 memory=2048").code == 0);
  CHECK(duet(daemon, "node attribute server1 rack=7").code == 0);
  CHECK(duet(daemon, "node utilization").out == "Node Utilization:\n server1: cpu=4 memory=2048\n");
  CHECK(duet(daemon, "node utilization server1 --name cpu").out == "Node Utilization:\n server1: cpu=4\n");
}

TEST_CASE("utilization: only whole numbers of things that exist", "[cli][utilization]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* bad : {"cpu=much", "cpu=1.5", "cpu=-", "c%u=1"}) {
    CAPTURE(bad);
    CHECK(duet(daemon, std::string{"resource utilization VIP "} + bad).code == 64);
  }
  CHECK(duet(daemon, "resource utilization gone cpu=1").code == 105);
  CHECK(duet(daemon, "resource utilization hagroup cpu=1").code == 105);
  CHECK(duet(daemon, "node utilization server9 cpu=1").code == 105);
  CHECK(daemon.requests.empty());
}

}  // namespace duet::cli::test

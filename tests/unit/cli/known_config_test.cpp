// SPDX-License-Identifier: Apache-2.0
// A node that does not have the cluster's configuration says so, and never shows or saves an empty one.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

TEST_CASE("configuration: without one every command that reads it refuses, and a backup stays", "[cli][config]") {
  FakeDaemon daemon;
  daemon.view.node_name = "server4";
  daemon.view.warnings = {{.text = "waiting for corosync: it is not running"}};
  const PlanFile backup{"yesterday"};
  for (const std::string& line : std::vector<std::string>{
           "config backup " + backup.path(), "cluster cib " + backup.path(), "export", "export cmd", "config", "status",
           "status wait", "resource", "resource config VIP", "stonith status", "constraint", "property", "history",
           "diff", "verify", "simulate", "status query resource VIP exists"}) {
    const Printed done = duet(daemon, line);
    CAPTURE(line, done.err);
    CHECK(done.code == 69);
    CHECK((done.out.empty() || done.out.starts_with(R"({"schema":"duet.error/1")")));
    CHECK_THAT(done.err, Catch::Contains("not available on server4") && Catch::Contains("waiting for corosync"));
  }
  CHECK(backup.text() == "yesterday");
  CHECK(duet(daemon, "status --check").code == 3);
}

TEST_CASE("configuration: the empty one of a new store counts only once the node has joined", "[cli][config]") {
  FakeDaemon daemon;
  daemon.view = empty_view();
  daemon.view.state.nodes[server1].membership = Membership::present;
  daemon.view.state.nodes[server4].membership = Membership::absent;
  const PlanFile backup{"yesterday"};
  CHECK(duet(daemon, "config backup " + backup.path()).code == 69);
  CHECK(duet(daemon, "resource config VIP").code == 69);
  CHECK(backup.text() == "yesterday");
  CHECK(duet(daemon, "status").code == 0);

  daemon.questions = 0;
  daemon.later = [](ClusterView& view) { view = empty_view(); };  // while the command waits
  CHECK(duet(daemon, "config backup " + backup.path()).code == 0);
  CHECK_THAT(backup.text(), Catch::Contains("TestCluster"));
}

TEST_CASE("configuration: a stored one is saved with a warning that it may be old", "[cli][config]") {
  FakeDaemon daemon;
  daemon.view = states().at("no-corosync")();
  const PlanFile backup{"yesterday"};
  const Printed done = duet(daemon, "config backup " + backup.path());
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("the other node may have a newer one"));
  CHECK_THAT(backup.text(), Catch::Contains("haproxy"));
}

}  // namespace duet::cli::test

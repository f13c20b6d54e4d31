// SPDX-License-Identifier: Apache-2.0
// Commands that say where a resource runs: move, ban, clear, restart.
#include <csignal>

#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("resource move: names the group, the other node, and says if it is there already", "[cli][move]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK(duet(daemon, "resource move VIP").err == "Note: VIP moves with its group hagroup\n");
  CHECK(action_of<MoveResource>(daemon).id == "hagroup");
  CHECK(action_of<MoveResource>(daemon).target == server4);
  CHECK(duet(daemon, "resource move hagroup server1").err == "hagroup is on server1 already\n");
  CHECK(daemon.requests.size() == 1);
}

TEST_CASE("resource move: the dry run for an unmanaged group that is there already agrees", "[cli][move]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.groups.front().meta["is-managed"] = "false";
  daemon.view.committed.config = daemon.view.effective;
  CHECK(duet(daemon, "resource move hagroup server1").err == "hagroup is on server1 already\n");
  CHECK(duet(daemon, "resource move hagroup server1 --dry-run").out ==
        "hagroup is on server1 already\nNothing was changed.\n");
}

TEST_CASE("resource move: a group whose last member cannot start is not there already", "[cli][move]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  ResourceOnNode& on = daemon.view.state.resources.at("haproxy").on.at(server1);
  on.activity = Activity::stopped;
  on.may_run.reset();
  on.hard_ban = true;
  CHECK_THAT(duet(daemon, "resource move hagroup server1").err, !Catch::Contains("already"));
}

TEST_CASE("resource ban and clear: ids of pcs, a warning that it is permanent", "[cli][ban]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto ban = duet(daemon, "resource ban hagroup");
  CHECK(ban.code == 0);
  CHECK(ban.err.find("this is permanent\n  Fix:  duet resource clear hagroup server1\n") != std::string::npos);
  CHECK(edit_of<AddLocation>(daemon).constraint.id == "cli-ban-hagroup-on-server1");
  CHECK(duet(daemon, "resource ban hagroup server1").err == "unchanged\n");
  const auto clear = duet(daemon, "resource clear hagroup");
  CHECK(clear.out == "Removing constraint: cli-ban-hagroup-on-server1\n");
  CHECK(daemon.view.effective.locations.empty());
  CHECK(duet(daemon, "resource clear hagroup").err == "unchanged\n");
}

TEST_CASE("resource ban: a lifetime is stored with it, said, and changed by another ban", "[cli][ban]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto ban = duet(daemon, "resource ban hagroup server1 lifetime=30min");
  CHECK(ban.code == 0);
  CHECK(ban.err.find("not even if it is the last node; for 30min") != std::string::npos);
  CHECK(edit_of<AddLocation>(daemon).constraint.lifetime == 30min);
  CHECK(duet(daemon, "constraint").out.find("Node: server1 (score:-INFINITY) (for 30min)") != std::string::npos);
  const ClusterView banned = daemon.view;
  CHECK(duet(daemon, "resource ban hagroup server1 --lifetime=PT30M").err == ban.err);
  CHECK(banned.committed.position < daemon.view.committed.position);  // the lifetime begins again
  CHECK(daemon.view.effective == banned.effective);
  CHECK(duet(daemon, "resource ban hagroup server1 lifetime=P0Y0M0DT1H").code == 0);
  REQUIRE(daemon.view.effective.locations.size() == 1);
  CHECK(daemon.view.effective.locations.front().lifetime == 1h);
  for (const char* bad : {"lifetime=soon", "lifetime=0", "lifetime="}) {
    CHECK(duet(daemon, std::string{"resource ban hagroup server4 "} + bad).code == 64);
  }
  CHECK(duet(daemon, "resource clear hagroup --expired").err == "unchanged\n");
  CHECK(daemon.view.effective.locations.size() == 1);
}

TEST_CASE("resource restart: a node that is named must be the one where it runs", "[cli][restart]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto elsewhere = duet(daemon, "resource restart hagroup server4");
  CHECK(elsewhere.code == 1);
  CHECK(elsewhere.err == "Error: hagroup is not running on server4\n  Fix:  duet resource restart hagroup\n");
  CHECK(duet(daemon, "resource restart hagroup server9").code == 105);
  CHECK(daemon.requests.empty());
}

TEST_CASE("resource restart: Ctrl-C amid it leaves no service that is switched off", "[cli][restart]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.later = [](ClusterView&) { std::raise(SIGINT); };
  const auto restart = duet(daemon, "resource restart hagroup");
  CHECK(restart.code == 130);
  REQUIRE(daemon.requests.size() == 2);
  CHECK(edit_of<UpdateResource>(daemon, 1).meta == Attributes{{"target-role", ""}, {"temporary-stop", ""}});
}

TEST_CASE("resource restart: says that it left the resource disabled", "[cli][restart]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.later = [&](ClusterView&) { daemon.lose_changes = true; };
  const auto restart = duet(daemon, "resource restart hagroup");
  CHECK(restart.code == 112);
  CHECK_THAT(restart.err,
             Catch::Contains("hagroup is disabled now") && Catch::Contains("duet resource enable hagroup"));
}

TEST_CASE("stonith cleanup: of a device there is nothing to clean up, which is no error", "[cli][cleanup]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto cleanup = duet(daemon, "stonith cleanup vmfence");
  CHECK(cleanup.code == 0);
  CHECK(daemon.requests.empty());  // duetd would refuse it: it knows no resource of this name
}

TEST_CASE("resource move --strict: refuses to stop others", "[cli][move]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK(duet(daemon, "resource move hagroup --strict").code == 0);
  CHECK(daemon.requests.size() == 1);
}

}  // namespace duet::cli::test

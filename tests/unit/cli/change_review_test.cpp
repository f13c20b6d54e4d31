// SPDX-License-Identifier: Apache-2.0
// Nothing is accepted and then ignored: an option has its effect, is refused, or warns.
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

FakeDaemon daemon_for_review() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  return daemon;
}

std::vector<Operation> monitors_in(const FakeDaemon& daemon, const std::string& id) {
  std::vector<Operation> monitors = daemon.view.effective.primitive(id)->operations;
  std::erase_if(monitors, [](const Operation& operation) { return operation.action != "monitor"; });
  return monitors;
}

}  // namespace

TEST_CASE("review: no meta attribute takes a value that cannot be read, wherever it is set", "[cli][review]") {
  for (const AttributeInfo& option : known_meta_attributes()) {
    for (const std::string command :
         {"resource meta VIP", "resource meta hagroup", "resource update VIP meta", "resource defaults update",
          "resource create web Dummy meta", "resource meta VIP --dry-run"}) {
      FakeDaemon daemon = daemon_for_review();
      const Printed done = duet(daemon, command + " " + std::string{option.name} + "=flase");
      CAPTURE(command, option.name, done.err);
      CHECK(done.code == 64);
      CHECK_THAT(done.err, Catch::Contains("'flase' is not a value of " + std::string{option.name}));
      CHECK(daemon.requests.empty());
    }
  }
}

TEST_CASE("review: other values that cannot be read are refused", "[cli][review]") {
  for (const std::string line :
       {"resource meta VIP migration-threshold=-1", "resource op defaults update timeout=soon",
        "resource op add VIP monitor interval=7s OCF_CHECK_LEVEL=deep", "stonith meta vmfence target-role=off",
        "resource op add VIP monitor interval=7s record-pending=never", "resource op add VIP stop name=start",
        "resource op add VIP monitor interval=7s role=Stoped"}) {
    FakeDaemon daemon = daemon_for_review();
    CAPTURE(line);
    CHECK(duet(daemon, line).code == 64);
    CHECK(daemon.requests.empty());
  }
}

TEST_CASE("review: a stored value that cannot be read blocks no other change", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  const Printed forced = duet(daemon, "resource meta VIP is-managed=flase --skip-check=values");
  CHECK(forced.code == 0);
  CHECK(
      forced.err ==
      "Warning: --skip-check overrides: VIP: 'flase' is not a value of is-managed: the default would apply instead\n");
  const Printed other = duet(daemon, "resource meta VIP priority=3");
  CHECK(other.code == 0);
  CHECK(other.err.empty());
}

TEST_CASE("review: an option without effect warns, also in a dry run", "[cli][review]") {
  for (const std::string line :
       {"resource meta haproxy allow-migrate=true", "resource meta VIP ordered=false",
        "resource meta VIP members-ordered=false", "resource defaults update members-ordered=false",
        "resource meta VIP timeout=60", "resource meta VIP interleave=true", "resource op add VIP promote timeout=10s",
        "resource op add VIP stop enabled=false", "resource op add VIP start role=Stopped",
        "resource op add VIP monitor interval=7s interval-origin=02:00",
        "resource op add VIP monitor interval=7s record-pending=false", "resource op add VIP start OCF_CHECK_LEVEL=10",
        "resource op add haproxy monitor interval=7s OCF_CHECK_LEVEL=10", "resource op defaults update timeout=0",
        "property set stonith-timeout=0", "stonith meta vmfence is-managed=false",
        "stonith update vmfence op start timeout=20s", "stonith update vmfence op monitor interval=7s on-fail=block",
        "resource meta VIP priority=1 --no-strict"}) {
    for (const std::string mode : {"", " --dry-run"}) {
      FakeDaemon daemon = daemon_for_review();
      std::erase_if(daemon.view.effective.primitives.at(0).operations,
                    [](const Operation& operation) { return operation.action != "monitor"; });
      const Printed done = duet(daemon, line + mode);
      CAPTURE(line, mode);
      CHECK(done.code == 0);
      CHECK_THAT(done.err, Catch::StartsWith("Warning: ") && Catch::Contains("has no effect"));
    }
  }
}

TEST_CASE("review: switching fencing off names the rules that need it", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  CHECK(duet(daemon, "resource op add VIP monitor interval=7s on-fail=fence").err.empty());
  CHECK_THAT(duet(daemon, "property set stonith-enabled=false").err,
             Catch::Contains("VIP: on-fail=fence of monitor has no effect"));
}

TEST_CASE("review: words are taken in any case, and have their effect", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  for (const std::string line :
       {"property set stonith-action=OFF no-quorum-policy=Stop", "resource meta VIP target-role=STOPPED description=x",
        "resource op add VIP monitor interval=7s role=stopped on-fail=MIGRATE"}) {
    const Printed done = duet(daemon, line);
    CAPTURE(line);
    CHECK(done.code == 0);
    if (line.starts_with("resource meta")) {
      CHECK_THAT(done.err, Catch::Matches("Warning: haproxy would stop: [^\n]*VIP[^\n]*\n"));
    } else {
      CHECK(done.err.empty());
    }
  }
  const ClusterConfig& config = daemon.view.effective;
  CHECK(cluster_options(config).stonith_action == FenceAction::off);
  CHECK(resource_options(config, *config.primitive("VIP")).stopped);
  CHECK(monitors_in(daemon, "VIP").back().extra.at("role") == "Stopped");
}

TEST_CASE("review: a monitor with role=Stopped does not replace the one of the running resource", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  REQUIRE(duet(daemon, "resource create web Dummy op monitor interval=10s role=Stopped").code == 0);
  CHECK(monitors_in(daemon, "web").size() == 2);
  REQUIRE(duet(daemon, "resource update VIP op monitor interval=7s role=Stopped").code == 0);
  CHECK(monitors_in(daemon, "VIP").size() == 2);
  CHECK_THAT(duet(daemon, "resource update VIP op monitor interval=30s role=Stopped").err,
             Catch::Contains("VIP has no recurring monitor"));
}

TEST_CASE("resource op delete: removes only the operations that have the given options", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  REQUIRE(duet(daemon, "resource op add VIP monitor interval=7s role=Stopped").code == 0);
  CHECK(duet(daemon, "resource op delete VIP monitor timeout=99s").code == 105);
  CHECK(duet(daemon, "resource op delete VIP monitor role=Stopped").code == 0);
  REQUIRE(monitors_in(daemon, "VIP").size() == 1);
  CHECK(monitors_in(daemon, "VIP").front().interval == 30s);
}

TEST_CASE("resource enable, manage: warn where another setting still decides", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  REQUIRE(duet(daemon, "resource unmanage hagroup").err.empty());
  CHECK_THAT(duet(daemon, "resource manage VIP").err, Catch::Contains("is-managed is set in hagroup"));
  REQUIRE(duet(daemon, "resource defaults update target-role=Stopped").code == 0);
  CHECK_THAT(duet(daemon, "resource enable VIP").err, Catch::Contains("target-role is set in the resource defaults"));
}

TEST_CASE("dry run: shows both halves of a restart, and exits as the command would", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  CHECK_THAT(duet(daemon, "resource restart haproxy --dry-run").out,
             Catch::StartsWith("Stop haproxy server1\nStart haproxy server1\n"));
  CHECK(duet(daemon, "stonith delete vmfence --dry-run").code == 107);
  CHECK(duet(daemon, "stonith delete vmfence --dry-run --yes").code == 0);
  const Printed refused = duet(daemon, "resource disable VIP --safe --dry-run");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.out, Catch::StartsWith("Stop haproxy server1\nStop VIP server1\n"));
}

TEST_CASE("dry run: an action that would be refused is refused", "[cli][review]") {
  FakeDaemon daemon = daemon_for_review();
  REQUIRE(duet(daemon, "node standby server4").code == 0);
  for (const std::string line :
       {"resource move hagroup server4", "stonith confirm server4 --yes", "stonith cancel server4", "config adopt"}) {
    const Printed done = duet(daemon, line + " --dry-run");
    CAPTURE(line);
    CHECK(done.code == 1);
    CHECK(done.out.empty());
  }
}

TEST_CASE("--safe: restart and delete obey it", "[cli][review]") {
  for (const std::string line : {"resource restart VIP --safe", "resource delete VIP --safe"}) {
    FakeDaemon daemon = daemon_for_review();
    CAPTURE(line);
    CHECK(duet(daemon, line).code == 107);
    CHECK(daemon.view.effective == tutorial_view().effective);
  }
}

}  // namespace duet::cli::test

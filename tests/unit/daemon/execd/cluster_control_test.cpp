// SPDX-License-Identifier: Apache-2.0
// Starting and stopping the cluster, against a systemd that says what the test wants.
#include "daemon/execd/machine/cluster_control.hpp"

#include <optional>

#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

using Jobs = std::vector<std::string>;

struct ControlBench {
  ControlBench() {
    systemd.units["corosync.service"];
    systemd.units["duetd.service"];
  }
  ClusterControl::Done keep(std::optional<Result<void>>& into) {
    return [this, &into](const Result<void>& result) {
      into = result;
      loop->stop();
    };
  }
  Result<void> run(ClusterVerb verb) {
    systemd.jobs.clear();
    std::optional<Result<void>> ended;
    control.carry_out(verb, keep(ended));
    if (!ended) loop->run_for(test::patience);
    REQUIRE(ended);
    return *ended;
  }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  units::UnitManager units{*loop};
  int removed = 0;
  ClusterControl control{
      *loop,
      units,
      {.remove_files =
           [this](const ClusterControl::Done& done) {
             ++removed;
             done({});
           },
       .complaints = [](const std::string& service, WallTime,
                        const std::function<void(const std::string&)>& done) { done(service + " is unhappy"); }}};
};

}  // namespace

TEST_CASE("cluster control: corosync starts first and stops last", "[execd]") {
  ControlBench bench;
  CHECK(bench.run(ClusterVerb::start));
  CHECK(bench.systemd.jobs == Jobs{"StartUnit corosync.service", "StartUnit duetd.service"});
  CHECK(bench.systemd.calls_of("ResetFailedUnit") == 2);  // an earlier crash is no reason to refuse it
  CHECK(bench.run(ClusterVerb::stop));
  CHECK(bench.systemd.jobs == Jobs{"StopUnit duetd.service", "StopUnit corosync.service"});
}

TEST_CASE("cluster control: a stop of duetd alone waits for the leave that follows a crash", "[execd]") {
  ControlBench bench;
  bench.systemd.units["duetd-leave.service"];
  CHECK(bench.run(ClusterVerb::stop_duetd));
  CHECK(bench.systemd.jobs == Jobs{"StopUnit duetd.service", "StopUnit duetd-leave.service"});
}

TEST_CASE("cluster control: the first step that fails ends a start, and says why", "[execd]") {
  ControlBench bench;
  auto& corosync = bench.systemd.units["corosync.service"];
  corosync.job_result = "failed";
  corosync.active_state = "failed";
  corosync.end = "exit-code";
  corosync.status_text = "no such link";
  const auto result = bench.run(ClusterVerb::start);
  REQUIRE_FALSE(result);
  CHECK(result.error().code == Errc::backend);
  CHECK(result.error().what == "corosync.service failed to start");
  CHECK(result.error().why ==
        "systemd: failed, the unit is failed (exit-code, status 0); its last status: no such link; it logged: "
        "corosync is unhappy");
  CHECK(bench.systemd.jobs == Jobs{"StartUnit corosync.service"});
}

TEST_CASE("cluster control: a start that is done but leaves nothing running has failed", "[execd]") {
  ControlBench bench;
  bench.systemd.units["duetd.service"].after_start = "inactive";
  const auto result = bench.run(ClusterVerb::start);
  REQUIRE_FALSE(result);
  CHECK(result.error().what == "duetd.service failed to start");
}

TEST_CASE("cluster control: without corosync nothing starts, and there is nothing to stop", "[execd]") {
  ControlBench bench;
  bench.systemd.units["corosync.service"].load_state = "not-found";
  const auto result = bench.run(ClusterVerb::start);
  REQUIRE_FALSE(result);
  CHECK(result.error().code == Errc::not_found);
  bench.systemd.errors["StopUnit"] = {"org.freedesktop.systemd1.NoSuchUnit", "org.freedesktop.systemd1.NoSuchUnit"};
  CHECK(bench.run(ClusterVerb::stop));
}

TEST_CASE("cluster control: a systemd that executes itself anew is asked again", "[execd]") {
  ControlBench bench;
  bench.systemd.errors["StartUnit"] = {"org.freedesktop.DBus.Error.NoReply"};
  CHECK(bench.run(ClusterVerb::start));
}

TEST_CASE("cluster control: kill takes both at once, and overtakes what goes on", "[execd]") {
  ControlBench bench;
  bench.systemd.units["duetd.service"].job_result = "";  // a stop whose end does not come by itself
  std::optional<Result<void>> stopped;
  bench.control.carry_out(ClusterVerb::stop, bench.keep(stopped));
  while (bench.systemd.jobs.empty()) bench.loop->run_for(10ms);
  const auto refused = bench.run(ClusterVerb::start);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == Errc::busy);
  bench.systemd.units["duetd.service"].job_result = "done";
  CHECK(bench.run(ClusterVerb::kill));
  CHECK(bench.systemd.jobs == Jobs{"KillUnit corosync.service", "KillUnit duetd.service", "StopUnit duetd.service",
                                   "StopUnit corosync.service"});
}

TEST_CASE("cluster control: files are removed only after all has stopped", "[execd]") {
  ControlBench bench;
  bench.systemd.units["duetd.service"].job_result = "failed";
  CHECK_FALSE(bench.run(ClusterVerb::destroy));
  CHECK(bench.removed == 0);
  bench.systemd.units["duetd.service"].job_result = "done";
  CHECK(bench.run(ClusterVerb::destroy));
  CHECK(bench.removed == 1);
  CHECK(bench.systemd.calls_of("DisableUnitFiles") == 2);  // the cluster, and sbd
  CHECK(bench.systemd.calls_of("Reload") == 2);
}

TEST_CASE("cluster control: at boot or not", "[execd]") {
  ControlBench bench;
  CHECK(bench.run(ClusterVerb::enable));
  CHECK(bench.run(ClusterVerb::disable));
  CHECK(bench.systemd.calls_of("EnableUnitFiles") == 1);
  CHECK(bench.systemd.calls_of("DisableUnitFiles") == 1);
  CHECK(bench.systemd.calls_of("Reload") == 2);
  CHECK(bench.systemd.jobs.empty());
}

}  // namespace duet::execd

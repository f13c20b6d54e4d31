// SPDX-License-Identifier: Apache-2.0
// Orders for units, against a systemd that says what the test wants: what counts as stopped, and as started.
#include "daemon/execd/runs/unit_operation.hpp"

#include <filesystem>
#include <optional>

#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

struct UnitBench {
  UnitBench() {
    settings.drop_in_directory = systemd.directory() + "/system";
    settings.run_directory = systemd.directory();
    std::filesystem::create_directory(settings.services());
  }

  OpOutcome run(Action action, Duration timeout = test::patience) {
    RunAgent order;
    order.run = 1;
    order.resource = "web";
    order.agent = AgentRef{"systemd", "", "web"};
    order.action = action;
    order.timeout = timeout;
    order.follows_unit = follows_unit;
    std::optional<OpOutcome> outcome;
    const auto operation = UnitOperation::begin(
        *loop, units, settings, order,
        [&](OpOutcome ended) {
          outcome = std::move(ended);
          loop->stop();
        },
        journal, raised);
    loop->run_for(test::patience + 2s);
    REQUIRE(outcome);
    return *outcome;
  }
  /// Whether the action times out with these words in its reason.
  bool times_out(Action action, const std::string& words) {
    return test::with_growing_limit(300ms, [&](Duration limit) {
      const OpOutcome outcome = run(action, limit);
      REQUIRE(outcome.status == OpStatus::timed_out);
      UNSCOPED_INFO(outcome.reason);
      return outcome.reason.find(words) != std::string::npos;
    });
  }
  test::FakeSystemd::Unit& unit() { return systemd.units["web.service"]; }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  Settings settings;
  UnitOperation::Journal journal;
  UnitOperation::Raised raised;
  bool follows_unit = false;
  units::UnitManager units{*loop};
};

bool is_success(const OpOutcome& outcome) {
  return outcome.status == OpStatus::done && outcome.exit_code == 0;
}

}  // namespace

TEST_CASE("unit operation: a start brings back the triggers that have failed at the gate", "[execd]") {
  UnitBench bench;
  bench.unit().lists["TriggeredBy"] = {"web.socket", "web.timer"};
  bench.systemd.units["web.socket"] = {.active_state = "failed", .lists = {{"Triggers", {"web.service"}}}};
  bench.systemd.units["web.timer"].lists["Triggers"] = {"web.service"};
  CHECK(is_success(bench.run(Action::start)));
  CHECK(bench.systemd.jobs == std::vector<std::string>{"StartUnit web.socket", "StartUnit web.service"});
}

TEST_CASE("unit operation: start, monitor and stop of an ordinary unit", "[execd]") {
  UnitBench bench;
  bench.unit();
  CHECK(bench.run(Action::probe).exit_code == 7);
  CHECK(is_success(bench.run(Action::start)));
  CHECK(is_success(bench.run(Action::monitor)));
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.unit().active_state == "inactive");
}

TEST_CASE("unit operation: a probe has asked all its questions before systemd reloads for the drop-in", "[execd]") {
  UnitBench bench;
  bench.unit();
  CHECK(bench.run(Action::probe).exit_code == 7);
  REQUIRE(test::run_until(*bench.loop, [&] { return bench.systemd.calls_of("Reload") == 1; }));
  CHECK(bench.systemd.calls.back() == "Reload");
}

TEST_CASE("unit operation: what runs without its file is running, and a stop ends it", "[execd][S1]") {
  const auto* const load_state = GENERATE("not-found", "error", "bad-setting");
  CAPTURE(load_state);
  UnitBench bench;
  bench.unit() = {load_state, "active"};
  CHECK(is_success(bench.run(Action::probe)));
  CHECK(is_success(bench.run(Action::start)));
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.systemd.calls_of("StopUnit") == 1);
  CHECK(bench.unit().active_state == "inactive");
}

TEST_CASE("unit operation: what is on its way down without its file has not started", "[execd]") {
  UnitBench bench;
  bench.unit() = {"not-found", "deactivating"};
  Timer ends{*bench.loop, [&] { bench.unit().active_state = "inactive"; }};
  ends.arm_in(50ms);
  CHECK(bench.run(Action::start).status == OpStatus::not_installed);
}

TEST_CASE("unit operation: a stop without a named timeout lasts while systemd is at work", "[execd]") {
  UnitBench bench;
  bench.unit() = {.active_state = "deactivating", .job_result = "", .sub_state = "stop"};
  CHECK(bench.run(Action::stop, 300ms).status == OpStatus::timed_out);
  bench.follows_unit = true;
  SECTION("it is told up to when") {
    const bool is_infinite = GENERATE(false, true);
    bench.unit().stop_timeout_us = is_infinite ? UINT64_MAX : 3'600'000'000;
    bench.raised = [&](Duration limit) {
      if (limit == (is_infinite ? 15min : 3h + 20s)) bench.unit().active_state = "inactive";
    };
    CHECK(test::with_growing_limit(300ms, [&](Duration limit) { return is_success(bench.run(Action::stop, limit)); }));
  }
  SECTION("processes that outlast SIGKILL get no more time") {
    bench.unit().sub_state = "stop-sigkill";
    CHECK_THAT(bench.run(Action::stop, 300ms).reason, Catch::Contains("did not complete within 300ms"));
  }
}

TEST_CASE("unit operation: what has no file and does not run is not there", "[execd]") {
  UnitBench bench;
  CHECK(bench.run(Action::probe).status == OpStatus::not_installed);
  CHECK(bench.run(Action::start).status == OpStatus::not_installed);
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.systemd.calls_of("StopUnit") == 0);
}

TEST_CASE("unit operation: a stop that systemd says is of nothing succeeds only when nothing runs", "[execd][S1]") {
  UnitBench bench;
  bench.unit().active_state = "active";
  bench.systemd.errors["StopUnit"] = {"org.freedesktop.systemd1.NoSuchUnit"};
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.systemd.calls_of("StopUnit") == 2);
  CHECK(bench.unit().active_state == "inactive");
}

TEST_CASE("unit operation: a stop is asked for again after trouble of the bus, of systemd, or of other jobs",
          "[execd][S2]") {
  const auto* const name =
      GENERATE("org.freedesktop.DBus.Error.LimitsExceeded", "org.freedesktop.DBus.Error.NoMemory",
               "System.Error.ENOBUFS", "org.freedesktop.DBus.Error.AccessDenied", "org.freedesktop.DBus.Error.Failed");
  const auto* const member = GENERATE("LoadUnit", "GetAll", "StopUnit");
  CAPTURE(name, member);
  UnitBench bench;
  bench.unit().active_state = "active";
  bench.systemd.errors[member] = {name};
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.unit().active_state == "inactive");
}

TEST_CASE("unit operation: a stop whose job was cancelled is asked for again", "[execd][S2]") {
  UnitBench bench;
  bench.unit() = {.active_state = "active", .job_result = "canceled"};
  Timer relent{*bench.loop, [&] {
                 if (bench.systemd.calls_of("StopUnit") < 2) return relent.arm_in(50ms);
                 bench.unit().job_result = "done";
               }};
  relent.arm_in(50ms);
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.systemd.calls_of("StopUnit") >= 2);
}

TEST_CASE("unit operation: a monitor waits when the bus is short of room", "[execd]") {
  UnitBench bench;
  bench.unit().active_state = "active";
  bench.systemd.errors["GetAll"] = {"org.freedesktop.DBus.Error.LimitsExceeded"};
  CHECK(is_success(bench.run(Action::monitor)));
}

TEST_CASE("unit operation: a start after which nothing runs has failed", "[execd]") {
  const auto* const after = GENERATE("inactive", "failed");
  CAPTURE(after);
  UnitBench bench;
  bench.unit().after_start = after;
  const OpOutcome outcome = bench.run(Action::start);
  CHECK(outcome.status == OpStatus::done);
  CHECK(outcome.exit_code == 1);
  CHECK_THAT(outcome.reason, Catch::StartsWith(std::string{"web.service is "} + after + " right after starting"));
  const bool exited = std::string_view{after} == "inactive";
  CHECK_THAT(outcome.reason, Catch::Contains(exited ? "RemainAfterExit=yes" : "journalctl -u web.service"));
}

TEST_CASE("unit operation: a failed start job names the unit and its journal", "[execd]") {
  UnitBench bench;
  bench.unit().job_result = "failed";
  const OpOutcome outcome = bench.run(Action::start);
  CHECK(outcome.exit_code == 1);
  CHECK(outcome.reason == "web.service failed to start (systemd: failed); see journalctl -u web.service");
}

TEST_CASE("unit operation: a failure is explained by the journal, but does not wait long for it", "[execd]") {
  UnitBench bench;
  bench.unit() = {.active_state = "failed", .job_result = "failed"};
  SECTION("it answers") {
    bench.journal = [&](const std::string& unit, WallTime, const std::function<void(const std::string&)>& done) {
      bench.loop->post([unit, done] { done("last line of " + unit); });
    };
    CHECK(bench.run(Action::start).reason == "web.service failed to start: last line of web.service");
    CHECK(bench.run(Action::monitor).reason == "failed: last line of web.service");
  }
  SECTION("it hangs") {
    bench.journal = [](const std::string&, WallTime, const std::function<void(const std::string&)>&) {};
    const OpOutcome outcome = bench.run(Action::monitor);
    CHECK(outcome.status == OpStatus::done);
    CHECK(outcome.exit_code == 7);
    CHECK(outcome.reason == "failed");
  }
}

TEST_CASE("unit operation: to a probe a unit whose start waits is not down", "[execd][S1]") {
  UnitBench bench;
  bench.unit().has_job = true;
  Timer runs{*bench.loop, [&] { bench.unit() = {.active_state = "active"}; }};
  runs.arm_in(50ms);
  CHECK(is_success(bench.run(Action::probe)));
}

TEST_CASE("unit operation: the end of a job is heard although systemd refused to send signals at first", "[execd]") {
  UnitBench bench;
  bench.systemd.errors["Subscribe"] = {"org.freedesktop.DBus.Error.NoMemory"};
  bench.unit();
  CHECK(is_success(bench.run(Action::start)));
  CHECK(bench.systemd.calls_of("Subscribe") == 2);
}

TEST_CASE("unit operation: a job is heard of after systemd alone has lost its connection to the bus", "[execd][S2]") {
  const auto action = GENERATE(Action::start, Action::stop);
  UnitBench bench;
  bench.unit().active_state = "active";
  CHECK(is_success(bench.run(Action::monitor)));
  SECTION("before") {
    bench.systemd.reconnect();
    CHECK(is_success(bench.run(action)));
  }
  SECTION("while the job ran") {
    bench.unit().job_result = "";
    Timer returns{*bench.loop, [&] {
                    bench.unit().job_result = "done";
                    bench.systemd.reconnect();
                  }};
    returns.arm_in(50ms);
    CHECK(is_success(bench.run(action)));
  }
}

TEST_CASE("unit operation: a unit is down when its processes are, whatever systemd calls it", "[execd][S1][R25]") {
  const auto action = GENERATE(Action::stop, Action::probe);
  const auto* const kill_mode = GENERATE("control-group", "mixed");
  CAPTURE(static_cast<int>(action), kill_mode);
  UnitBench bench;
  bench.unit() = {.active_state = "failed", .processes = {4711}, .kill_mode = kill_mode};
  bool died = false;
  Timer dies{*bench.loop, [&] {
               bench.unit().processes.clear();
               died = true;
             }};
  dies.arm_in(50ms);
  const OpOutcome outcome = bench.run(action);
  CHECK(died);
  CHECK(outcome.status == OpStatus::done);
  CHECK(outcome.exit_code == (action == Action::stop ? 0 : 7));
}

TEST_CASE("unit operation: a stop that leaves processes has failed, unless they are meant to stay", "[execd][S1][S2]") {
  UnitBench bench;
  bench.unit() = {.active_state = "active", .processes = {4711}};
  SECTION("they cannot be killed") {
    CHECK(bench.times_out(Action::stop, "cannot be killed"));
  }
  SECTION("KillMode=process") {
    bench.unit().kill_mode = "process";
    CHECK(is_success(bench.run(Action::stop)));
  }
}

TEST_CASE("unit operation: a stop ends when the parts of the unit are down, the later ones first", "[execd][S1]") {
  UnitBench bench;
  bench.unit() = {.active_state = "active", .parts = {"app.service", "db.service", "gone.service", "sda.device"}};
  auto& units = bench.systemd.units;
  units["app.service"] = {.active_state = "active", .parts = {"web.service"}, .after = {"db.service"}};
  units["db.service"] = {.active_state = "active"};
  units["sda.device"] = {.active_state = "active"};
  SECTION("they stop") {
    CHECK(is_success(bench.run(Action::stop)));
    std::erase(bench.systemd.jobs, "StopUnit web.service");
    CHECK(bench.systemd.jobs == std::vector<std::string>{"StopUnit app.service", "StopUnit db.service"});
  }
  SECTION("one does not") {
    units["db.service"].job_result = "";
    CHECK(bench.times_out(Action::stop, "its part db.service has not stopped"));
  }
}

TEST_CASE("unit operation: a probe waits for a part that is stopping, and stops none", "[execd][S1]") {
  UnitBench bench;
  bench.unit().parts = {"db.service"};
  bench.systemd.units["db.service"].active_state = "deactivating";
  CHECK(bench.run(Action::probe, 300ms).status == OpStatus::timed_out);
  bench.systemd.units["db.service"].active_state = "active";
  CHECK(bench.run(Action::probe).exit_code == 7);
  CHECK(bench.systemd.jobs.empty());
}

TEST_CASE("unit operation: a stop ends dependents whose order is a cycle, and waits for their processes",
          "[execd][S1]") {
  UnitBench bench;
  bench.unit() = {.active_state = "active", .lists = {{"RequiredBy", {"a.service", "b.service", "duetd.service"}}}};
  auto& units = bench.systemd.units;
  units["a.service"] = {.active_state = "active", .after = {"b.service"}};
  units["b.service"] = {.active_state = "active", .after = {"a.service"}};
  units["duetd.service"].active_state = "deactivating";
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(units["a.service"].active_state == "inactive");
  units["b.service"] = {.active_state = "failed", .processes = {4711}};
  CHECK(bench.times_out(Action::stop, "processes of b.service cannot be killed"));
}

TEST_CASE("unit operation: an automount stops only after its mount, and starts with it again", "[execd][S1]") {
  UnitBench bench;
  auto& units = bench.systemd.units;
  bench.unit() = {.active_state = "active", .job_result = "failed", .lists = {{"TriggeredBy", {"web.automount"}}}};
  units["web.automount"] = {.active_state = "active", .lists = {{"Triggers", {"web.service"}}}};
  CHECK(bench.run(Action::stop, 500ms).status == OpStatus::timed_out);
  CHECK(units["web.automount"].active_state == "active");
  bench.unit().job_result = "done";
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(units["web.automount"].active_state == "inactive");
  CHECK(is_success(bench.run(Action::start)));
  CHECK(units["web.automount"].active_state == "active");
}

TEST_CASE("unit operation: a trigger is not stopped while its service runs", "[execd][S1]") {
  UnitBench bench;
  auto& units = bench.systemd.units;
  bench.unit().lists["Triggers"] = {"job.service"};
  units["job.service"].active_state = "activating";
  CHECK(bench.run(Action::probe).exit_code == 1);
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(bench.run(Action::probe).exit_code == 7);
  // A service that has done its work gets no stop, so what requires it keeps running.
  units["job.service"].lists["RequiredBy"] = {"other.service"};
  units["other.service"].active_state = "active";
  CHECK(is_success(bench.run(Action::stop)));
  CHECK(units["other.service"].active_state == "active");
}

TEST_CASE("unit operation: to a probe a masked unit is not installed, unless it runs", "[execd]") {
  UnitBench bench;
  bench.unit().load_state = "masked";
  CHECK(bench.run(Action::probe).status == OpStatus::not_installed);
  bench.unit().active_state = "active";
  CHECK(is_success(bench.run(Action::probe)));
}

}  // namespace duet::execd

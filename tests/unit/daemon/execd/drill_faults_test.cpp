// SPDX-License-Identifier: Apache-2.0
// Drills that leave the machine up, against a systemd that only notes what it is told: what is done, and that it is
// undone. Those that end the machine are never ordered here, but to see them refused.
#include "daemon/execd/machine/drill_faults.hpp"

#include <fcntl.h>

#include <algorithm>
#include <filesystem>

#include "daemon/execd/common/boot.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

using Jobs = std::vector<std::string>;

/// For this very boot.
CauseFault fault_order(DrillFault fault, const std::string& resource = "", bool only_check = false) {
  return {fault, resource, false, only_check, *read_boot_id()};
}

Settings drill_settings(const std::string& directory) {
  Settings settings;
  settings.run_directory = directory + "/run";
  settings.sysrq_trigger = directory + "/run/trigger";  // nobody reads that file
  return settings;
}

struct DrillBench {
  DrillBench() {
    std::filesystem::create_directories(settings.services());
    systemd.units["corosync.service"].active_state = "active";
    systemd.units["duetd.service"].active_state = "active";
    systemd.units["web.service"].active_state = "active";
  }
  ~DrillBench() { std::filesystem::remove_all(settings.run_directory); }

  Errc refusal(const CauseFault& order) {
    std::optional<Result<void>> answer;
    drills.carry_out(order, [&](const Result<void>& result) { answer = result; });
    REQUIRE(answer);
    REQUIRE_FALSE(*answer);
    return answer->error().code;
  }
  bool accepted(const CauseFault& order) {
    bool good = false;
    drills.carry_out(order, [&](const Result<void>& result) { good = result.has_value(); });
    return good;
  }

  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  Settings settings = drill_settings(systemd.directory());
  LastStarts starts{systemd.directory() + "/run/services"};
  units::UnitManager units{*loop};
  Watches watches{*loop, &units, settings, starts, [](const ResourceHint&) {}};
  ClusterControl control{*loop, units, {}};
  DrillFaults drills{*loop, settings, units, watches, control};
};

}  // namespace

TEST_CASE("drill: an executor that systemd has not started takes part in none, whatever is asked", "[execd][drill]") {
  DrillBench bench;
  bench.settings.sysrq_trigger.clear();
  for (int fault = 0; fault <= static_cast<int>(DrillFault::resource); ++fault) {
    CHECK(bench.refusal(fault_order(static_cast<DrillFault>(fault))) == Errc::refused);
  }
  bench.loop->run_for(fault_pause + 100ms);
  CHECK(bench.systemd.jobs.empty());
}

TEST_CASE("drill: an order for another machine, or for this one before it was started again, does nothing",
          "[execd][drill]") {
  DrillBench bench;
  for (const std::string& boot : {std::string{}, std::string(64, 'a')}) {
    CauseFault late = fault_order(DrillFault::freeze);
    late.boot = BootId{boot};
    CHECK(bench.refusal(late) == Errc::refused);
  }
  bench.loop->run_for(fault_pause + 100ms);
  CHECK(bench.systemd.jobs.empty());
}

TEST_CASE("drill: it is answered before it begins, and a mere question begins nothing", "[execd][drill]") {
  DrillBench bench;
  CHECK(bench.accepted(fault_order(DrillFault::freeze, "", true)));
  bench.loop->run_for(fault_pause + 100ms);
  CHECK(bench.systemd.jobs.empty());
  CHECK(bench.accepted(fault_order(DrillFault::freeze)));
  CHECK(bench.systemd.jobs.empty());
  CHECK(bench.refusal(fault_order(DrillFault::duetd)) == Errc::busy);
  REQUIRE(test::run_until(*bench.loop, [&] { return bench.systemd.jobs.size() >= 2; }));
  CHECK(bench.systemd.jobs == Jobs{"KillUnit corosync.service 19", "KillUnit duetd.service 19"});
}

TEST_CASE("drill: what an earlier process has frozen goes on, and corosync is started again only if it was killed",
          "[execd][drill]") {
  DrillBench bench;
  const std::string note = bench.settings.run_directory + "/drill";
  bench.drills.undo_left_over();  // there is nothing
  CHECK(bench.accepted(fault_order(DrillFault::freeze)));
  REQUIRE(std::filesystem::exists(note));
  DrillFaults next{*bench.loop, bench.settings, bench.units, bench.watches, bench.control};
  next.undo_left_over();
  // The first process lives on here, and freezes both meanwhile.
  const Jobs thawed{"KillUnit corosync.service 18", "KillUnit duetd.service 18"};
  CHECK(test::run_until(*bench.loop, [&] {
    const Jobs& jobs = bench.systemd.jobs;
    return std::search(jobs.begin(), jobs.end(), thawed.begin(), thawed.end()) != jobs.end();
  }));
  CHECK_FALSE(std::filesystem::exists(note));
  REQUIRE(test::run_until(*bench.loop, [&] { return bench.systemd.jobs.size() >= 4; }));

  for (const char* state : {"inactive", "failed"}) {
    bench.systemd.units["corosync.service"].active_state = state;
    bench.systemd.jobs.clear();
    REQUIRE(replace_file(AT_FDCWD, note, std::to_string(static_cast<int>(DrillFault::corosync))));
    next.undo_left_over();
    const bool killed = std::string_view{state} == "failed";
    if (!killed) bench.loop->run_for(200ms);
    CHECK(test::run_until(*bench.loop, [&] { return bench.systemd.jobs.size() == (killed ? 2 : 0); }));
  }
}

TEST_CASE("drill: a resource dies by what it lives by, if it lives here", "[execd][drill]") {
  DrillBench bench;
  CHECK(bench.refusal(fault_order(DrillFault::resource, "web")) == Errc::not_found);
  bench.watches.watch({"web", AgentRef{"systemd", "", "web"}, {}});
  CHECK(test::run_until(*bench.loop, [&] { return bench.watches.lifeline("web").has_value(); }));
  CHECK(bench.accepted(fault_order(DrillFault::resource, "web")));
  REQUIRE(test::run_until(*bench.loop, [&] { return !bench.systemd.jobs.empty(); }));
  bench.loop->run_for(100ms);
  CHECK(bench.systemd.jobs == Jobs{"KillUnit web.service"});
}

}  // namespace duet::execd

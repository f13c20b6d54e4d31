// SPDX-License-Identifier: Apache-2.0
// duet-execd against a fake sbd, made of files that stand in for /proc, /sys and the disks.
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "daemon/execd/sbd/sbd_calls.hpp"
#include "daemon/execd/sbd/sbd_reliance.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/sbd/samples.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

namespace {

struct SbdBench {
  SbdBench() {
    settings.etc_directory = root / "etc";
    settings.run_directory = root;
    settings.proc_directory = root / "proc";
    settings.watchdog_directory = root / "sys";
    settings.sbd_pid_file = root / "sbd.pid";
    put("etc/default/sbd", "SBD_DEVICE=" + disk('a') + ";" + disk('b') + ";" + disk('c'));
    put("sbd.pid", "   7\n");
    put("proc/7/cmdline", "sbd: inquisitor");
    put("proc/7/task/7/children", "97 98 99 10 11 ");
    put("sys/watchdog0/timeout", "5\n");
    open_as_watchdog("/dev/watchdog");
    for (const char name : {'a', 'b', 'c'}) {
      write_disk(name, sbd::Message::clear);
      put("proc/" + std::to_string(int{name}) + "/cmdline", "sbd: watcher: " + disk(name) + " - slot: 0 - uuid: x");
    }
  }
  SbdBench(const SbdBench&) = delete;
  SbdBench& operator=(const SbdBench&) = delete;
  ~SbdBench() {
    std::error_code error;
    std::filesystem::remove_all(root, error);
  }

  [[nodiscard]] std::string disk(char name) const { return root / std::string{name}; }
  void put(const std::string& name, const std::string& content) const {
    std::filesystem::create_directories((root / name).parent_path());
    std::ofstream{root / "draft"} << content;
    std::filesystem::rename(root / "draft", root / name);
  }
  /// Makes sbd appear to have `device` open. This only creates a symlink; no device is opened.
  void open_as_watchdog(const char* device) const {
    std::filesystem::create_directories(root / "proc/7/fd");
    std::filesystem::remove(root / "proc/7/fd/5");
    std::filesystem::create_symlink(device, root / "proc/7/fd/5");
  }
  void write_disk(char name, sbd::Message for_peer, sbd::Message own = sbd::Message::clear) const {
    put(std::string{name}, test::sbd_disk_bytes(name, {{"server1", own}, {"server4", for_peer}}, 1, 2));
  }
  const SbdReport& report() {
    watch.look_afresh();
    REQUIRE(test::run_until(*loop, [&] { return watch.report().has_value(); }));
    return *watch.report();
  }
  void call(const char* action) {
    static_cast<void>(report());
    calls.run({1, "fence_sbd", action, {{"plug", "server4"}}, 60s});
    REQUIRE(test::run_until(*loop, [&] { return launched || answer; }));
  }
  const OpOutcome& agent_succeeds() {
    calls.pass(RunEnded{1, {}, {}});
    REQUIRE(test::run_until(*loop, [&] { return answer.has_value(); }));
    return answer->outcome;
  }

  // Not below /tmp, which may be a file system without direct reads.
  std::filesystem::path root = std::filesystem::current_path() / ("sbd-test-" + std::to_string(getpid()));
  Settings settings;
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  SbdWatch watch{*loop, settings, [](const std::optional<SbdReport>&) {}};
  std::optional<RunFenceAgent> launched;
  std::optional<RunEnded> answer;
  SbdCalls calls{*loop, watch, [this](const RunFenceAgent& order) { launched = order; },
                 [this](const ExecReply& reply) { answer = std::get<RunEnded>(reply); }};
};

}  // namespace

TEST_CASE_METHOD(SbdBench, "sbd: the report has the watchdog's real timeout, and outlasts a lost disk", "[execd]") {
  CHECK(report().fault.empty());
  CHECK(report().reset_s == 9);
  put("proc/98/cmdline", "sbd: inquisitor");
  const SbdDisk lost = report().disks.at(1);
  CHECK_FALSE(lost.fault.empty());
  CHECK(lost.slot == "server1");
  put("proc/7/cmdline", "another program");
  CHECK_FALSE(report().running);
}

TEST_CASE_METHOD(SbdBench, "sbd: a daemon that might not reset its node", "[execd][S7]") {
  SECTION("no watchdog") {
    open_as_watchdog("/dev/null");
    CHECK_THAT(report().fault, Catch::Contains("no watchdog"));
  }
  SECTION("the corosync watcher alone") {
    put("proc/10/cmdline", "sbd: watcher: Cluster");
    CHECK_THAT(report().fault, Catch::Contains("corosync alone"));
    put("proc/11/cmdline", "sbd: watcher: Pacemaker");
    CHECK(report().fault.empty());
  }
  SECTION("settings that are newer than the daemon") {
    const auto started = std::filesystem::last_write_time(settings.sbd_pid_file);
    std::filesystem::last_write_time(root / "etc/default/sbd", started + 1s);
    CHECK_THAT(report().fault, Catch::Contains("settings have changed"));
  }
}

TEST_CASE_METHOD(SbdBench, "sbd: the settings of its start count, also for the next duet-execd", "[execd]") {
  REQUIRE(report().disks.size() == 3);
  put("etc/default/sbd", "SBD_DEVICE=/dev/other\n");
  CHECK_THAT(sbd_settings_at_start(settings, *find_sbd(settings), false).value_or(""), Catch::Contains(disk('a')));
}

TEST_CASE_METHOD(SbdBench, "sbd: the agent gets only the disks that answer", "[execd]") {
  std::filesystem::remove(disk('b'));
  call(GENERATE(as<const char*>{}, "monitor", "reboot"));
  REQUIRE(launched);
  CHECK(launched->parameters["devices"] == disk('a') + "," + disk('c'));
}

TEST_CASE_METHOD(SbdBench, "sbd: no message is sent without a majority, or by a node that is to reset", "[execd][S5]") {
  if (GENERATE(true, false)) {
    write_disk('a', sbd::Message::clear, sbd::Message::reset);
  } else {
    std::filesystem::remove(disk('a'));
    std::filesystem::remove(disk('b'));
  }
  call("reboot");
  CHECK_FALSE(launched);
  CHECK(answer->outcome.status == OpStatus::error);
}

TEST_CASE_METHOD(SbdBench, "sbd: a success counts only with the message on most disks, and after the wait",
                 "[execd][S7]") {
  call("off");
  const Instant written = boot_now();
  write_disk('a', sbd::Message::off);
  SECTION("one disk") {
    CHECK_THAT(agent_succeeds().reason, Catch::Contains("not on enough"));
  }
  SECTION("two disks") {
    write_disk('c', sbd::Message::off);
    CHECK(agent_succeeds().status == OpStatus::done);
    CHECK(boot_now() - written >= 1s);
  }
  SECTION("cancelled during the wait") {
    CHECK_FALSE(calls.cancel(1));
    calls.pass(RunEnded{1, {}, {}});
    CHECK(calls.cancel(1));
    CHECK(answer->outcome.status == OpStatus::cancelled);
  }
}

TEST_CASE_METHOD(SbdBench, "sbd: its end resets a node that duetd has left with resources", "[execd][S7]") {
  const bool relied_on = GENERATE(true, false);
  const bool has_duetd = GENERATE(true, false);
  const bool runs = GENERATE(true, false);
  bool reset = false;
  const SbdReliance::Hooks hooks{[&] { return has_duetd; }, [&] { return runs; }, [&] { reset = true; }};
  SbdReliance{*loop, settings, hooks}.set(true);
  SbdReliance restarted{*loop, settings, hooks};
  if (!relied_on) restarted.set(false);
  restarted.look();
  CHECK_FALSE(reset);
  put("sbd.pid", "8");
  if (GENERATE(true, false)) put("proc/8/cmdline", "sbd: inquisitor");
  restarted.look();
  CHECK(reset == (relied_on && !has_duetd && runs));
}

}  // namespace duet::execd

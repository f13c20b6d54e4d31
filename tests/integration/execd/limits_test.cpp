// SPDX-License-Identifier: Apache-2.0
// What agents may use, and that nothing which matters waits because of it (SEC-AGENT 4, R42, L9).
#include <fcntl.h>
#include <sys/fanotify.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <fstream>
#include <memory>

#include "daemon/execd/runs/agent_limits.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/integration/execd/executor.hpp"
#include "tests/prerequisites.hpp"

namespace duet::test {

using execd::agent_limits::parallel_looks;
using execd::agent_limits::tasks;

TEST_CASE("execd: what looks has a bound of memory and no core dump, a service inherits none", "[execd][SEC-AGENT]") {
  Executor executor;
  executor.install("ocf/test", "limits",
                   "ulimit -d > " + executor.scratch("$1") + "; ulimit -c >> " + executor.scratch("$1") + "; exit 0");
  executor.start();
  Client client{executor};
  REQUIRE(client.run(order(1, "limits", Action::monitor)).outcome.exit_code == 0);
  REQUIRE(client.run(order(2, "limits", Action::start)).outcome.exit_code == 0);
  REQUIRE(client.run(order(3, "limits", Action::stop)).outcome.exit_code == 0);
  CHECK(read_file(executor.scratch("monitor")) == "1048576\n0\n");
  CHECK_THAT(*read_file(executor.scratch("start")), Catch::StartsWith("unlimited\n"));
  CHECK_THAT(*read_file(executor.scratch("stop")), Catch::StartsWith("unlimited\n"));
}

TEST_CASE("execd: a monitor that takes too much memory fails", "[execd][SEC-AGENT]") {
  Executor executor;
  // tail keeps a line until its end comes.
  executor.install("ocf/test", "greedy", "head -c 1300000000 /dev/zero | tail -n 1 > /dev/null 2>&1 || exit 7");
  executor.start();
  Client client{executor};
  CHECK(client.run(order(1, "greedy", Action::monitor)).outcome.exit_code == 7);
}

TEST_CASE("execd: a monitor that forks without end is killed with all it forked", "[execd][SEC-AGENT]") {
  Executor executor;
  executor.skip_without_cgroups();
  executor.install("ocf/test", "bomb",
                   "echo $$ > " + executor.scratch("self") + "\nfor i in {1..3000}; do sleep 1000 & echo $! > " +
                       executor.scratch("last") + "; done\nsleep 1000");
  executor.start();
  Client client{executor};
  const RunEnded ended = client.run(order(1, "bomb", Action::monitor));
  CHECK(ended.outcome.status == OpStatus::error);
  CHECK(ended.outcome.reason == "Resource agent had more than " + std::to_string(tasks) + " processes and was killed");
  for (const char* who : {"self", "last"}) {
    const auto pid = static_cast<pid_t>(number_in(executor.scratch(who)));
    CHECK(eventually([&] { return !is_alive(pid); }));
  }
}

TEST_CASE("execd: slow starts hold up no monitor", "[execd][L9]") {
  Executor executor;
  const std::string gate = executor.scratch("gate");
  executor.install("ocf/test", "slow", "while [ ! -e " + gate + " ]; do sleep 0.5; done; exit 0");
  executor.install("ocf/test", "opener", ": >" + gate);
  executor.start();
  Client client{executor};
  for (std::uint64_t run = 1; run <= parallel_looks; ++run) {
    RunAgent start = order(run, "slow", Action::start);
    start.resource = "slow" + std::to_string(run);  // the monitor of a started resource would run its start's agent
    client.send(start);
    client.wait_for_begin(run);
  }
  CHECK(client.run(order(100, "opener", Action::monitor)).outcome.exit_code == 0);
  for (std::uint64_t run = 1; run <= parallel_looks; ++run) {
    CHECK(client.wait_for_end(run).outcome.status == OpStatus::done);
  }
}

TEST_CASE("execd: monitors wait for their turn, starts, stops and fence agents never do", "[execd][L9][R42]") {
  Executor executor;
  const std::string gate = executor.scratch("gate");
  executor.install("ocf/test", "hung", "while [ ! -e " + gate + " ]; do sleep 0.1; done; exit 0");
  executor.install("ocf/test", "quick", "exit 0");
  executor.install("sbin", "fence_quick", "exit 0");
  executor.start();
  Client client{executor};
  constexpr std::uint64_t late = parallel_looks + 1;  // the first that must wait
  for (std::uint64_t run = 1; run <= late + 1; ++run) client.send(order(run, "hung", Action::monitor));
  for (std::uint64_t run = 1; run < late; ++run) client.wait_for_begin(run);
  CHECK(client.is_silent(200ms));

  client.send(RunFenceAgent{100, "fence_quick", "off", {}, long_timeout});
  CHECK(client.wait_for_end(100).outcome.exit_code == 0);
  CHECK(client.run(order(101, "quick", Action::stop)).outcome.exit_code == 0);
  CHECK(client.run(order(102, "quick", Action::start)).outcome.exit_code == 0);

  SECTION("what waits can be cancelled at once: a stop of its resource comes next") {
    client.send(CancelRun{late + 1});
    CHECK(client.wait_for_end(late + 1).outcome.status == OpStatus::cancelled);
  }
  SECTION("each that ends lets the next one begin") {
    client.send(CancelRun{1});
    CHECK(client.wait_for_end(1).outcome.status == OpStatus::cancelled);
    client.wait_for_begin(late);
    CHECK(replace_file(AT_FDCWD, gate, "open"));
    CHECK(client.wait_for_end(late + 1).outcome.exit_code == 0);
  }
}

TEST_CASE("execd: what it watches leaves files for its agents, which have the limit that it was given",
          "[execd][L9][S22]") {
  Executor executor;
  executor.install("ocf/test", "service", "sleep 1000 < /dev/null > /dev/null 2>&1 & exit 0");
  executor.install("ocf/test", "look", "ulimit -Sn > " + executor.scratch("files") + "; exit 0");
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit few{128, before.rlim_max};
  REQUIRE(setrlimit(RLIMIT_NOFILE, &few) == 0);
  executor.start();
  REQUIRE(setrlimit(RLIMIT_NOFILE, &before) == 0);
  Client client{executor};
  for (std::uint64_t run = 1; run <= few.rlim_cur; ++run) {
    RunAgent job = order(run, "service", Action::start);
    job.resource = "r" + std::to_string(run);
    REQUIRE(client.run(job).outcome.exit_code == 0);
    client.send(WatchResource{job.resource, job.agent, {}});
  }
  CHECK(client.run(order(1000, "look", Action::monitor)).outcome.exit_code == 0);
  CHECK(read_file(executor.scratch("files")) == "128\n");
}

TEST_CASE("execd: where there is no room for what an agent says, its result is kept all the same", "[execd][S2][R21]") {
  Executor executor;
  executor.install("ocf/test", "loud", "head -c 60000 /dev/zero | tr '\\0' x >&2; exit 0");
  const std::string operations = executor.directory() + "/ops";
  REQUIRE(mkdir(operations.c_str(), 0700) == 0);
  skip_unless(mount("none", operations.c_str(), "tmpfs", 0, "size=32k,mode=0700") == 0, "the right to mount");
  const auto unmount = [](const std::string* place) { umount2(place->c_str(), MNT_DETACH); };
  const std::unique_ptr<const std::string, decltype(unmount)> small{&operations, unmount};
  executor.start();
  Client client{executor};
  const OpOutcome outcome = client.run(order(1, "loud", Action::stop)).outcome;
  CHECK(outcome.status == OpStatus::done);
  CHECK(outcome.exit_code == 0);
}

TEST_CASE("execd: while no agent can be launched, a start is void, a monitor sees nothing and a stop waits",
          "[execd]") {
  Executor executor;
  executor.install("ocf/test", "service", "exit 0");
  const std::string repaired = executor.scratch("repaired");
  executor.install_supervisor("[ -e " + repaired + " ] && exec " DUET_RUN " \"$@\"");
  executor.start();
  const auto is_unable = [](Client& client) {
    const ExecReply told = client.wait_for([](const ExecReply& one) { return std::holds_alternative<Fitness>(one); });
    return std::get<Fitness>(told).lacks(Ability::execute);
  };
  {
    Client client{executor};
    RunAgent start = order(1, "service", Action::start);
    start.not_after = boot_now() + long_timeout;
    CHECK(client.run(start).outcome.status == OpStatus::voided);
    CHECK(is_unable(client));
  }
  Client client{executor};
  CHECK(is_unable(client));
  client.send(order(2, "service", Action::stop));
  RunAgent monitor = order(3, "service", Action::monitor);
  monitor.interval = monitor.timeout = 100ms;
  CHECK(client.run(monitor).outcome.status == OpStatus::cancelled);
  RunAgent probe = order(4, "service", Action::probe);
  probe.timeout = 100ms;
  CHECK(client.run(probe).outcome.status == OpStatus::error);
  std::ofstream{repaired} << "yes";
  CHECK(client.wait_for_end(2).outcome.status == OpStatus::done);
  CHECK_FALSE(is_unable(client));
}

TEST_CASE("execd: a stop needs no cgroup", "[execd][S2]") {
  Executor executor;
  executor.install("ocf/test", "service", "exit 0");
  executor.start();
  Client client{executor};
  executor.remove_cgroups();
  const OpOutcome outcome = client.run(order(1, "service", Action::stop)).outcome;
  CHECK(outcome.status == OpStatus::done);
  CHECK(outcome.exit_code == 0);
}

TEST_CASE("execd: a fence key on a disk that hangs holds up nobody", "[execd][S6][L9]") {
  Executor executor;
  executor.install("ocf/test", "good", "exit 0");
  const std::string key = executor.scratch("key");
  std::ofstream{key} << "a key for the tests";
  executor.start();
  Client client{executor};
  // Who opens it waits until we allow it, or end.
  UniqueFd disk{fanotify_init(FAN_CLASS_CONTENT | FAN_CLOEXEC, O_RDONLY)};
  skip_unless(disk.get() >= 0, "the right to use fanotify");
  REQUIRE(fanotify_mark(disk.get(), FAN_MARK_ADD, FAN_OPEN_PERM, AT_FDCWD, key.c_str()) == 0);
  client.send(DeriveNoticeKey{1, key});
  CHECK(client.run(order(2, "good", Action::monitor)).outcome.exit_code == 0);
  disk.reset();
  CHECK(client.wait_for_end(1).output.size() == sizeof(Sha256));
}

}  // namespace duet::test

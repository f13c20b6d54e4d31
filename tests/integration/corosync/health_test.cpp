// SPDX-License-Identifier: Apache-2.0
// Two real corosyncs with two links between them, of which one is cut; one that stands still.
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <string>
#include <vector>

#include "platform/corosync/health_watch.hpp"
#include "tests/catch.hpp"
#include "tests/integration/corosync/private_corosync.hpp"
#include "tests/integration/net/two_hosts.hpp"
#include "tests/waiting.hpp"

namespace duet::corosync {
namespace {

constexpr const char* links_nodelist = R"(
nodelist {
  node {
    nodeid: 7
    name: seven
    ring0_addr: 10.7.0.7
    ring1_addr: 10.7.1.7
  }
  node {
    nodeid: 8
    name: eight
    ring0_addr: 10.7.0.8
    ring1_addr: 10.7.1.8
  }
}
)";

void address(const std::string& device, const std::string& address) {
  test::ip({"addr", "add", address + "/24", "dev", device});
  test::ip({"link", "set", device, "up"});
}

/// Node 8: another process in namespaces of its own, so that libqb's sockets of the two corosyncs never meet.
class OtherNode {
 public:
  OtherNode() {
    REQUIRE(pipe2(ready_.data(), O_CLOEXEC) == 0);
    REQUIRE(pipe2(go_.data(), O_CLOEXEC) == 0);
    pid_ = test::fork_without_threads();
    REQUIRE(pid_ >= 0);
    if (pid_ == 0) live();
    char byte = 0;
    REQUIRE(read(ready_[0], &byte, 1) == 1);
    for (const std::string link : {"0", "1"}) {
      test::ip(
          {"link", "add", "own" + link, "type", "veth", "peer", "name", "other" + link, "netns", std::to_string(pid_)});
      address("own" + link, "10.7." + link + ".7");
    }
    REQUIRE(write(go_[1], "g", 1) == 1);
  }
  ~OtherNode() {
    ::kill(-pid_, SIGKILL);  // its corosync, too
    waitpid(pid_, nullptr, 0);
    for (const int fd : {ready_[0], ready_[1], go_[0], go_[1]}) close(fd);
    for (const char* device : {"own0", "own1"}) test::run_program({"ip", "link", "del", device});
  }
  OtherNode(const OtherNode&) = delete;
  OtherNode& operator=(const OtherNode&) = delete;

 private:
  [[noreturn]] void live() {
    setpgid(0, 0);
    bool good = unshare(CLONE_NEWNET | CLONE_NEWNS) == 0;
    for (const char* const path : {"/run", "/dev/shm"}) {
      good = good && mount("tmpfs", path, "tmpfs", 0, "mode=0755") == 0;
    }
    good = good && mkdir("/run/duet-test", 0755) == 0;
    char byte = 0;
    if (!good || write(ready_[1], "r", 1) != 1 || read(go_[0], &byte, 1) != 1) _exit(1);
    test::ip({"link", "set", "lo", "up"});
    address("other0", "10.7.0.8");
    address("other1", "10.7.1.8");
    const test::PrivateCorosync corosync{links_nodelist};
    for (;;) pause();
  }

  std::array<int, 2> ready_{};
  std::array<int, 2> go_{};
  pid_t pid_ = -1;
};

struct Watcher {
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  std::vector<Health> said;
  HealthWatch health{*loop, [this](const Health& now) { said.push_back(now); }, 100ms};

  /// Waits until these are the links that are down.
  bool until(const std::vector<LinkDown>& down) {
    return test::run_until(*loop, [&] { return !said.empty() && said.back().links_down == down; });
  }
};

const std::vector<LinkDown> link0{{NodeId{8}, 0, "10.7.0.7", "10.7.0.8"}};
const std::vector<LinkDown> link1{{NodeId{8}, 1, "10.7.1.7", "10.7.1.8"}};

TEST_CASE("links: of two links the one that is cut is told while the node is there, and its return",
          "[corosync][F07]") {
  test::enter_sandbox();
  const OtherNode other;
  test::PrivateCorosync corosync{links_nodelist};
  Watcher watcher;
  watcher.health.start({NodeId{8}});
  test::ip({"link", "set", "own1", "down"});
  REQUIRE(watcher.until(link1));
  test::ip({"link", "set", "own1", "up"});
  REQUIRE(watcher.until({}));

  SECTION("a stopped corosync holds up neither the loop nor the end") {
    corosync.pause();
    const Instant before = boot_now();
    watcher.loop->run_for(500ms);
    CHECK(boot_now() - before < test::patience);  // for ever, if it waited for corosync
    watcher.health.stop();
    corosync.resume();
  }
  SECTION("a new corosync is asked like the old one") {
    corosync.kill();
    watcher.health.stop();
    watcher.loop->run_for(300ms);
    corosync.start();
    watcher.health.start({NodeId{8}});
    test::ip({"link", "set", "own0", "down"});
    REQUIRE(watcher.until(link0));
  }
}

TEST_CASE("health: that corosync was not scheduled is told, and forgotten with that corosync", "[corosync][A12]") {
  test::enter_sandbox();
  test::PrivateCorosync corosync;
  Watcher watcher;
  watcher.health.start({NodeId{8}});
  watcher.loop->run_for(500ms);
  corosync.pause();
  watcher.loop->run_for(2s);  // two tokens
  corosync.resume();
  REQUIRE(test::run_until(*watcher.loop, [&] { return !watcher.said.empty() && watcher.said.back().stalled >= 2s; }));
  CHECK(watcher.said.back().stalled < 1min);
  CHECK(watcher.said.back().gives_up_after == 2200ms);
  watcher.health.stop();
  CHECK(watcher.said.back() == Health{});
}

}  // namespace
}  // namespace duet::corosync

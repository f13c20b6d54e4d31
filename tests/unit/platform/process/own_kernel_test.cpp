// SPDX-License-Identifier: Apache-2.0
// A kernel is crashed only where every sign says that it is the machine's own. The trigger here is a file of the test:
// the real one is named in main() of duet-execd and nowhere else.
#include "platform/process/own_kernel.hpp"

#include <unistd.h>

#include <functional>
#include <map>

#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"

namespace duet {

namespace {

const KernelSigns own_signs{
    "pid:[4026531836]", "kthreadd\n", "0::/init.scope\n", std::string{"HOME=/\0TERM=linux\0", 18}, {}, "none"};

/// An empty file that goes with the test.
class Trigger {
 public:
  Trigger() { close(mkstemp(path_.data())); }
  Trigger(const Trigger&) = delete;
  Trigger& operator=(const Trigger&) = delete;
  ~Trigger() { unlink(path_.c_str()); }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::string content() const { return read_file(path_).value_or("?"); }

 private:
  std::string path_ = "/tmp/duet-trigger-XXXXXX";
};

}  // namespace

TEST_CASE("kernel panic: only where the kernel is the machine's own", "[execd][drill]") {
  const Trigger trigger;
  REQUIRE(trigger.path().starts_with("/tmp/duet-trigger-"));
  CHECK(crash_kernel(own_signs, trigger.path()));
  CHECK(trigger.content() == "c");
  KernelSigns older = own_signs;
  older.init_cgroups = "9:name=systemd:/init.scope\n8:pids:/\n0::/init.scope\n";
  CHECK(check_own_kernel(older));
}

TEST_CASE("kernel panic: any single sign of a container is enough to refuse it, and nothing is written",
          "[execd][drill]") {
  using Change = std::function<void(KernelSigns&)>;
  const std::map<std::string, Change> containers{
      {"another namespace", [](KernelSigns& signs) { signs.process_namespace = "pid:[4026532208]"; }},
      {"namespace unknown", [](KernelSigns& signs) { signs.process_namespace.clear(); }},
      {"no kernel thread", [](KernelSigns& signs) { signs.second_process = "systemd-journal\n"; }},
      {"PID 2 unknown", [](KernelSigns& signs) { signs.second_process.clear(); }},
      {"cgroup of libvirt", [](KernelSigns& signs) { signs.init_cgroups = "0::/machine/lxc-7-node1.libvirt-lxc\n"; }},
      {"one cgroup of several", [](KernelSigns& signs) { signs.init_cgroups = "8:pids:/\n0::/docker/4711\n"; }},
      {"cgroup unknown", [](KernelSigns& signs) { signs.init_cgroups.clear(); }},
      {"first in the environment", [](KernelSigns& signs) { signs.init_environment = "container=lxc-libvirt"; }},
      {"in the environment",
       [](KernelSigns& signs) {
         signs.init_environment = std::string{"HOME=/\0container=podman\0", 24};
       }},
      {"a mark", [](KernelSigns& signs) { signs.marks = {"/run/systemd/container"}; }},
      {"systemd says so", [](KernelSigns& signs) { signs.detected = "lxc-libvirt"; }},
      {"systemd says nothing", [](KernelSigns& signs) { signs.detected.clear(); }},
  };
  for (const auto& [name, change] : containers) {
    DYNAMIC_SECTION(name) {
      const Trigger trigger;
      KernelSigns signs = own_signs;
      change(signs);
      const auto result = crash_kernel(signs, trigger.path());
      REQUIRE_FALSE(result);
      CHECK(result.error().code == Errc::refused);
      CHECK(trigger.content().empty());
    }
  }
}

TEST_CASE("kernel panic: a duet-execd that has no trigger crashes nothing", "[execd][drill]") {
  const auto result = crash_kernel(own_signs, "");
  REQUIRE_FALSE(result);
  CHECK(result.error().code == Errc::refused);
}

TEST_CASE("power off: in a namespace of its own only the container ends, in the first one the machine must be no guest",
          "[execd][drill]") {
  CHECK(check_own_power(own_signs));
  KernelSigns contained = own_signs;
  contained.detected = "lxc-libvirt";
  CHECK_FALSE(check_own_power(contained));  // it shares the processes of its host, and would take it along
  contained.process_namespace = "pid:[4026532208]";
  CHECK(check_own_power(contained));
  contained.process_namespace.clear();
  CHECK_FALSE(check_own_power(contained));
}

}  // namespace duet

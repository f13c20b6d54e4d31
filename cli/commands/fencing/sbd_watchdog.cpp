// SPDX-License-Identifier: Apache-2.0
// stonith sbd watchdog list and test: the watchdogs of this machine.
#include <unistd.h>

#include <filesystem>
#include <map>
#include <utility>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/fencing/sbd.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/own_kernel.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

constexpr const char* first_watchdog = "/dev/watchdog0";
constexpr const char* first_watchdog_alias = "/dev/watchdog";

/// Maps each watchdog to its identity. Reads sysfs, because opening a watchdog arms it and some cannot be disarmed.
std::map<std::string, std::string> find_watchdogs() {
  std::map<std::string, std::string> found;
  for (const auto& entry : Listing{"/sys/class/watchdog"}) {
    found["/dev/" + entry.path().filename().string()] = read_file((entry.path() / "identity").string()).value_or("");
  }
  return found;
}

Outcome<std::string> watchdog_to_test(const Invocation& call) {
  const auto found = find_watchdogs();
  if (call.args.empty() && found.size() > 1) {
    return failure(
        {.what = "this node has several watchdogs", .fix = "name one of those in: duet stonith sbd watchdog list"});
  }
  if (call.args.empty() && !found.empty()) return found.begin()->first;
  std::string path = call.args.empty() ? first_watchdog_alias : call.args[0];
  if (found.contains(path == first_watchdog_alias ? first_watchdog : path)) return path;
  return failure({.code = Exit::not_found,
                  .what = formatted("there is no watchdog {}", cited(path)),
                  .fix = "load its driver; then: duet stonith sbd watchdog list"});
}

Outcome<void> check_node_may_reset(Machine& machine) {
  if (!machine.root) return failure({.code = Exit::not_permitted, .what = "only root can test a watchdog"});
  for (const char* unit : {"duetd.service", "corosync.service", sbd_unit}) {
    if (!machine.unit_active(unit)) continue;
    return failure({.what = formatted("{} is running on this node", unit),
                    .why = "the test resets the node without stopping its resources, and needs the watchdog for itself",
                    .fix = "first: duet cluster stop"});
  }
  return {};
}

}  // namespace

Outcome<Exit> sbd_watchdog_list(Shell& shell, const Invocation& /*call*/) {
  std::vector<std::string> devices;
  for (const auto& [path, identity] : find_watchdogs()) {
    if (path == first_watchdog) devices.emplace_back(first_watchdog_alias);
    devices.push_back(path);
    if (identity.starts_with("Software Watchdog")) {
      shell.note(formatted("{} is softdog, which does not fire in a kernel that hangs.\n", path));
    }
  }
  std::string text = devices.empty() ? "No available watchdog\n" : "Available watchdog(s):\n";
  for (const std::string& device : devices) text += formatted("  {}\n", device);
  shell.out(shell.format == Format::json ? list_json("duet.watchdogs/1", "watchdogs", devices) : text);
  return Exit::ok;
}

Outcome<Exit> sbd_watchdog_test(Shell& shell, const Invocation& call) {
  DUET_TRY(check_node_may_reset(shell.machine()));
  const auto path = DUET_TRY(watchdog_to_test(call));
  if (auto own = check_own_kernel(read_kernel_signs()); !own) {
    return failure(
        {.what = own.error().what, .why = own.error().why, .fix = "use sbd only on physical or virtual machines"});
  }
  const std::string& node = shell.machine().host_name;
  DUET_TRY(confirm(shell, call, formatted("this resets {} without a shutdown", node), node));
  if (call.has("dry-run")) return only_shown(shell, formatted("Reset {} through {}", node, path));
  sync();
  shell.note(formatted("If {} works, it resets {} in 5 s...\n", path, node));
  const auto said = run_sbd(shell, {"-w", path, "-1", "5", "test-watchdog"}, 1min);
  Failure failed = said ? Failure{} : said.error();
  failed.why = std::exchange(failed.what, formatted("{} has not reset {}", path, node));
  if (!failed.detail.empty()) failed.fix = "reboot, because it may still fire; under libvirt, give it action='reset'";
  return failure(std::move(failed));
}

}  // namespace duet::cli

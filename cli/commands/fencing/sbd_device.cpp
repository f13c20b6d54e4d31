// SPDX-License-Identifier: Apache-2.0
// stonith sbd device: writes to disks from this machine, as root.

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/fencing/sbd.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/sbd/margin.hpp"
#include "core/sbd/preparation.hpp"
#include "platform/process/block_device.hpp"

namespace duet::cli {

namespace {

/// File systems, volumes, arrays, partition tables and DRBD keep their signatures this close to either end of a disk.
constexpr std::size_t searched_for_data = 4UL * 1024 * 1024;
constexpr std::uint64_t smallest_sbd_disk = 2UL * 1024 * 1024;  // 255 slots of two sectors of 4 KiB
constexpr std::uint64_t longest_sbd_timeout = 3600;
constexpr std::uint32_t default_sbd_watchdog = 5;

struct SbdLayout {
  std::vector<std::string> disks;
  /// The timeouts by option name; 0 means not set yet.
  std::map<std::string, std::uint32_t> seconds{
      {"watchdog-timeout", 0}, {"allocate-timeout", 2}, {"loop-timeout", 1}, {"msgwait-timeout", 0}};
};

/// A replacement disk inherits the other disks' timeouts: a running sbd uses it without reconfiguring its watchdog.
Outcome<void> inherit_sbd_timeouts(Shell& shell, SbdLayout& layout) {
  const auto view = shell.view();
  if (!view) return {};
  const std::vector<SbdDisk> disks = (*view)->state.node((*view)->self).fitness.sbd.value_or(SbdReport{}).disks;
  const auto is_replaced = [&](const SbdDisk& disk) { return std::ranges::contains(layout.disks, disk.path); };
  const auto kept =
      std::ranges::find_if(disks, [&](const SbdDisk& disk) { return !disk.uuid.empty() && !is_replaced(disk); });
  if (kept == disks.end() || std::ranges::none_of(disks, is_replaced)) return {};
  for (const auto& [name, in_use] :
       {std::pair{"watchdog-timeout", kept->watchdog_s}, std::pair{"msgwait-timeout", kept->msgwait_s}}) {
    const std::uint32_t given = std::exchange(layout.seconds[name], in_use);
    if (given == 0 || given == in_use) continue;
    return failure({.what = formatted("the other disks of the running sbd have {}={}", name, in_use),
                    .why = "with disks that differ, neither node might start a resource",
                    .fix = formatted("omit {}; to change it on all disks, first: duet cluster stop --all", name)});
  }
  return {};
}

Outcome<SbdLayout> read_sbd_layout(Shell& shell, const Invocation& call) {
  SbdLayout layout;
  for (const std::string& word : call.args) {
    const auto pair = name_value(word);
    if (pair && pair->first == "device") {
      layout.disks.push_back(pair->second);
      continue;
    }
    if (!pair || !layout.seconds.contains(pair->first)) {
      return usage_failure(
          formatted("{} is not valid here", cited(word)),
          "device=PATH, watchdog-timeout=, allocate-timeout=, loop-timeout= or msgwait-timeout=SECONDS");
    }
    const std::uint64_t number = whole_number(pair->second).value_or(0);
    if (number == 0 || number > longest_sbd_timeout) {
      return usage_failure(formatted("{} is not a number of seconds from 1 to {}", cited(word), longest_sbd_timeout));
    }
    layout.seconds[pair->first] = static_cast<std::uint32_t>(number);
  }
  DUET_TRY(inherit_sbd_timeouts(shell, layout));
  std::uint32_t& watchdog = layout.seconds["watchdog-timeout"];
  if (watchdog == 0) watchdog = default_sbd_watchdog;
  const std::uint32_t loop = layout.seconds["loop-timeout"];
  std::uint32_t& msgwait = layout.seconds["msgwait-timeout"];
  if (msgwait == 0) msgwait = sbd::default_msgwait(watchdog, loop);
  auto good = sbd::check_disk_paths(layout.disks);
  if (good) good = sbd::check_timeouts(watchdog, loop, msgwait);
  if (!good) return failure(to_failure(good.error()));
  return layout;
}

/// If a node runs sbd but its duetd has sent no report, any disk may be in use there.
Outcome<void> check_sbd_disk_is_idle(Shell& shell, const std::string& path, const std::string& uuid) {
  const auto nodes = DUET_TRY(sbd_nodes(shell, false));
  const auto view = shell.view();
  for (const SbdNode& node : nodes) {
    const Node* known = view ? (*view)->effective.node(node.name) : nullptr;
    const auto report = known == nullptr ? std::nullopt : (*view)->state.node(known->id).fitness.sbd;
    if (!report && !node.unit) {
      return failure({.what = formatted("{} does not answer, and its sbd may be using {}", node.name, path),
                      .why = "a node resets when the headers of its disks change",
                      .fix = formatted("duet pcsd status; if that node is off: blkdiscard --force --zeroout {}",
                                       shell_word(path))});
    }
    const bool uses = report ? std::ranges::contains(report->disks, uuid, &SbdDisk::uuid) : node.unit->active;
    if (!uses) continue;
    return failure({.what = formatted("sbd runs on {} and may be using {}", node.name, path),
                    .why = "a node resets when the headers of its disks change",
                    .fix = "first: duet cluster stop --all"});
  }
  return {};
}

/// Returns whether the disk already has an sbd header. --force skips no check: in pcs it only confirms the command.
Outcome<bool> check_disk_for_sbd(Shell& shell, const std::string& path) {
  const auto ends = read_disk_ends(path, searched_for_data, true);
  if (!ends) return failure(to_failure(ends.error()));
  if (ends->size < smallest_sbd_disk) return failure({.what = path + " is too small: sbd needs 2 MiB"});
  if (sbd::has_header(ends->front)) {
    const auto content = sbd::parse_disk(ends->front);
    return check_sbd_disk_is_idle(shell, path, content ? content->uuid : "").transform([] { return true; });
  }
  if ((ends->front + ends->back).find_first_not_of('\0') == std::string::npos) return false;
  return failure(
      {.what = path + " holds data; nothing was initialised",
       .why = "sbd would overwrite it",
       .fix = formatted("see what it is: wipefs {0}; if it is not needed: blkdiscard --force --zeroout {0}", path)});
}

}  // namespace

Outcome<Exit> sbd_device_setup(Shell& shell, const Invocation& call) {
  auto layout = DUET_TRY(read_sbd_layout(shell, call));
  std::vector<std::string> arguments;
  std::vector<std::string> initialised;
  for (const std::string& path : layout.disks) {
    if (DUET_TRY(check_disk_for_sbd(shell, path))) initialised.push_back(path);
    arguments.insert(arguments.end(), {"-d", path});
  }
  const auto seconds = [&](const char* name) { return std::to_string(layout.seconds[name]); };
  const std::string what = formatted("{} with a watchdog timeout of {} s and a msgwait of {} s",
                                     join(layout.disks, ", "), seconds("watchdog-timeout"), seconds("msgwait-timeout"));
  if (!initialised.empty()) {
    const std::string risk =
        join(initialised, ", ") + ": initialised for sbd already; another cluster that uses it would reset";
    DUET_TRY(confirm(shell, call, risk, "sbd"));
  }
  if (call.has("dry-run")) return only_shown(shell, "Initialise " + what);
  arguments.insert(arguments.end(), {"-1", seconds("watchdog-timeout"), "-2", seconds("allocate-timeout"), "-3",
                                     seconds("loop-timeout"), "-4", seconds("msgwait-timeout"), "create"});
  DUET_TRY(run_sbd(shell, arguments, 2min));
  shell.note("Initialised " + what + "\n");
  return ordered(shell, {});
}

Outcome<Exit> sbd_device_message(Shell& shell, const Invocation& call) {
  constexpr std::array<std::string_view, 6> types{"test", "reset", "off", "crashdump", "exit", "clear"};
  const std::string& path = call.args[0];
  const std::string& node = call.args[1];
  const std::string& type = call.args[2];
  if (!std::ranges::contains(types, type)) {
    return usage_failure(formatted("{} is not a message of sbd", cited(type)),
                         "test, reset, off, crashdump, exit or clear");
  }
  if (auto good = sbd::check_disk_paths({path}); !good) return failure(to_failure(good.error()));
  const auto ends = read_disk_ends(path, sbd::disk_front);
  if (!ends) return failure(to_failure(ends.error()));
  const auto content = sbd::parse_disk(ends->front);
  if (!content) return failure({.what = path + " " + content.error().what});
  if (content->slot_of(node) == nullptr) {
    return failure({.code = Exit::not_found,
                    .what = formatted("{} has no slot for {}", path, cited(node)),
                    .fix = "duet stonith sbd status --full"});
  }
  if (call.has("dry-run")) return only_shown(shell, formatted("Write '{}' for {} to {}", type, cited(node), path));
  DUET_TRY(run_sbd(shell, {"-d", path, "--", "message", node, type}, content->msgwait_s * 1s + 30s));
  return ordered(shell, {});
}

}  // namespace duet::cli

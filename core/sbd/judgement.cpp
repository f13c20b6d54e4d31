// SPDX-License-Identifier: Apache-2.0
// See judgement.hpp.
#include "core/sbd/judgement.hpp"

#include <algorithm>
#include <set>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/options/options.hpp"
#include "core/sbd/settings.hpp"

namespace duet::sbd {

namespace {

std::set<std::string> uuids_of(const SbdReport& report) {
  std::set<std::string> uuids;
  for (const SbdDisk& disk : report.disks) {
    if (!disk.uuid.empty()) uuids.insert(disk.uuid);
  }
  return uuids;
}

std::size_t shared_disks(const SbdReport& one, const SbdReport& other) {
  const std::set<std::string> theirs = uuids_of(other);
  const auto is_shared = [&](const std::string& uuid) { return theirs.contains(uuid); };
  return static_cast<std::size_t>(std::ranges::count_if(uuids_of(one), is_shared));
}

std::string daemon_flaw(const SbdReport& report) {
  if (!report.running) return "the daemon is not running";
  if (!report.fault.empty()) return report.fault;
  std::size_t known = 0;
  for (const SbdDisk& disk : report.disks) {
    if (disk.uuid.empty()) continue;
    ++known;
    if (disk.msgwait_s > report.reset_s) continue;
    return formatted("msgwait is {} s on {}, but a reset can take {} s", disk.msgwait_s, disk.path, report.reset_s);
  }
  if (uuids_of(report).size() < known) return "two of its disks are the same, or copies of each other";
  return known < read_quorum(report.disks.size()) ? "it has not read enough of its disks" : "";
}

std::string step_flaw(const DeviceStep& step, const SbdReport& report) {
  const Duration timeout = std::min(step.reboot_timeout, step.off_timeout);
  for (const SbdDisk& disk : report.disks) {
    if (disk.uuid.empty()) continue;
    if (disk.slot != step.plug) {
      return formatted("it reads the slot '{}', but {} writes to '{}'", disk.slot, step.device, step.plug);
    }
    if (timeout <= std::chrono::seconds{disk.msgwait_s}) {
      return formatted("{} times out after {} s, which does not exceed msgwait ({} s)", step.device, timeout / 1s,
                       disk.msgwait_s);
    }
  }
  return {};
}

}  // namespace

bool is_sbd_device(const FenceDevice& device) {
  return device.agent == sbd_agent && device_enabled(device);
}

bool is_configured(const ClusterConfig& config) {
  return std::ranges::any_of(config.devices, is_sbd_device);
}

bool is_relied_on(const ClusterConfig& config) {
  return is_configured(config) && cluster_options(config).stonith_enabled;
}

std::vector<std::string> disk_paths(const SbdReport& report) {
  std::vector<std::string> paths;
  paths.reserve(report.disks.size());
  for (const SbdDisk& disk : report.disks) paths.push_back(disk.path);
  return paths;
}

bool names_disks(std::string_view devices, const SbdReport& report) {
  return devices.empty() || std::ranges::is_permutation(split_disks(devices, ','), disk_paths(report));
}

std::string flaw(const ClusterConfig& config, const Node& node, const SbdReport& report) {
  if (std::string why = daemon_flaw(report); !why.empty()) return why;
  for (const FenceDevice& device : config.devices) {
    if (!is_sbd_device(device)) continue;
    if (!names_disks(device_parameter(device, "devices"), report)) {
      return formatted("{} names other disks than the daemon: {}", device.id, join(disk_paths(report), ","));
    }
    if (!device_covers(device, node)) continue;
    for (const DeviceStep& step : device_steps(config, device, node)) {
      if (std::string why = step_flaw(step, report); !why.empty()) return why;
    }
  }
  return {};
}

bool watch_different_disks(const SbdReport& one, const SbdReport& other) {
  const std::size_t all = uuids_of(one).size() + uuids_of(other).size() - shared_disks(one, other);
  return one.disks.size() != other.disks.size() || all > one.disks.size();
}

bool share_enough_disks(const SbdReport& one, const SbdReport& other) {
  return !watch_different_disks(one, other) && shared_disks(one, other) >= write_quorum(one.disks.size());
}

std::optional<Impairment> lost_disks(const SbdReport& report) {
  std::vector<std::string> lost;
  for (const SbdDisk& disk : report.disks) {
    if (!disk.fault.empty()) lost.push_back(disk.path + " " + disk.fault);
  }
  if (lost.empty()) return std::nullopt;
  const bool survives = report.disks.size() - lost.size() >= read_quorum(report.disks.size());
  return Impairment{Ability::use_sbd, formatted("{}", join(lost, "; ")), survives};
}

}  // namespace duet::sbd

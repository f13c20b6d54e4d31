// SPDX-License-Identifier: Apache-2.0
// SbdWatch: follows the sbd daemon of this machine and its disks, and makes the report on them.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/model/state/sbd_report.hpp"
#include "daemon/execd/sbd/sbd_disk_reader.hpp"
#include "daemon/execd/sbd/sbd_process.hpp"

namespace duet::execd {

class SbdWatch {
 public:
  /// `settings` must outlive the object. Watching begins with the first look().
  SbdWatch(Loop& loop, const Settings& settings, std::function<void(const std::optional<SbdReport>&)> changed);

  /// Checks sbd now, and periodically from then on.
  void look();
  /// Like look(), but drops the last report: a duetd that started right after sbd must not get an older one.
  void look_afresh();
  /// Empty until the state of sbd is known.
  [[nodiscard]] const std::optional<SbdReport>& report() const { return report_; }
  /// The reader lives as long as this object.
  [[nodiscard]] SbdDiskReader& reader(const std::string& path);

 private:
  struct Disk {
    SbdDisk known;
    std::optional<sbd::Watcher> watcher = {};
    Instant watched_since = {};  ///< an earlier read may lack the slot
    std::uint32_t loop_s = 0;
  };
  struct Daemon {
    SbdProcess process;
    sbd::DaemonSettings settings;
    std::vector<Disk> disks = {};
  };
  void follow(SbdProcess process);
  /// Returns false while the first read since the disk's watcher appeared is still running.
  bool update(Disk& disk);
  [[nodiscard]] std::string daemon_fault() const;
  void make_report();

  Loop& loop_;
  const Settings& settings_;
  std::function<void(const std::optional<SbdReport>&)> changed_;
  std::map<std::string, SbdDiskReader> readers_;  ///< never erased: a child may hang for longer than a daemon runs
  std::optional<Daemon> daemon_;
  std::optional<SbdReport> report_;
  bool has_looked_ = false;
  Timer next_look_;
};

}  // namespace duet::execd

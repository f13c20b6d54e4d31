// SPDX-License-Identifier: Apache-2.0
// See sbd_watch.hpp.
#include "daemon/execd/sbd/sbd_watch.hpp"

#include <algorithm>
#include <utility>

#include "platform/clock/clock.hpp"

namespace duet::execd {

namespace {

constexpr Duration sbd_look_interval = 1s;
constexpr Duration sbd_search_interval = 10s;  ///< used while sbd is down; it starts only with corosync, before duetd
constexpr Duration sbd_read_interval = 10s;    ///< a watcher ends sooner than that when it loses its disk
constexpr Duration sbd_read_limit = 5s;

constexpr const char* sbd_settings_changed = "its settings have changed since it started; restart the cluster there";

}  // namespace

SbdWatch::SbdWatch(Loop& loop, const Settings& settings, std::function<void(const std::optional<SbdReport>&)> changed)
    : loop_{loop}, settings_{settings}, changed_{std::move(changed)}, next_look_{loop, [this] { look(); }} {}

SbdDiskReader& SbdWatch::reader(const std::string& path) {
  return readers_.try_emplace(path, loop_, path, [this] { make_report(); }).first->second;
}

void SbdWatch::look_afresh() {
  report_.reset();
  look();
}

void SbdWatch::look() {
  if (auto process = find_sbd(settings_)) {
    follow(std::move(*process));
  } else {
    daemon_.reset();
  }
  has_looked_ = true;
  next_look_.arm_in(daemon_ ? sbd_look_interval : sbd_search_interval);
  make_report();
}

void SbdWatch::follow(SbdProcess process) {
  if (!daemon_ || daemon_->process.identity != process.identity) {
    const auto text = sbd_settings_at_start(settings_, process, has_looked_);
    daemon_ = Daemon{{}, sbd::daemon_settings(text.value_or(""))};
    if (!text) daemon_->settings.fault = sbd_settings_changed;
    for (const std::string& path : daemon_->settings.disks) daemon_->disks.push_back({SbdDisk{path}});
  }
  // Keep the flag once it is set: sbd restarts its Pacemaker watcher whenever Pacemaker stops.
  process.watches_pacemaker = process.watches_pacemaker || daemon_->process.watches_pacemaker;
  daemon_->process = std::move(process);
  const Instant now = boot_now();
  const std::vector<sbd::Watcher>& watchers = daemon_->process.watchers;
  for (Disk& disk : daemon_->disks) {
    const auto found = std::ranges::find(watchers, disk.known.path, &sbd::Watcher::disk);
    const auto watcher = found == watchers.end() ? std::nullopt : std::optional{*found};
    if (std::exchange(disk.watcher, watcher) != watcher) disk.watched_since = now;
    reader(disk.known.path).refresh(std::max(disk.watched_since, now - sbd_read_interval));
  }
}

bool SbdWatch::update(Disk& disk) {
  SbdDisk& known = disk.known;
  const SbdDiskReader& source = reader(known.path);
  const SbdDiskReader::Reading* last = source.reading(disk.watched_since);
  if (const auto busy = source.busy_since(); busy && boot_now() - *busy >= sbd_read_limit) {
    known.fault = "does not answer";
  } else if (last != nullptr && !last->content) {
    known.fault = last->content.error().what;
  } else if (!disk.watcher) {
    known.fault = "is not being read by sbd";
  } else if (last == nullptr) {
    return false;
  } else if (const sbd::DiskContent& content = *last->content; disk.watcher->slot >= content.slots.size()) {
    known.fault = "has too many slots in use";
  } else {
    known = {known.path,       "", content.uuid, content.slots[disk.watcher->slot].name, content.watchdog_s,
             content.msgwait_s};
    disk.loop_s = content.loop_s;
  }
  return true;
}

std::string SbdWatch::daemon_fault() const {
  const SbdProcess& process = daemon_->process;
  if (!daemon_->settings.fault.empty()) return daemon_->settings.fault;
  if (process.watchdog.empty()) return "it has no watchdog open";
  // The corosync watcher has no effect if sbd also runs the Pacemaker watcher, which never finds Pacemaker.
  if (process.watches_corosync && !process.watches_pacemaker) {
    return "it watches corosync alone (-c), which keeps a node running that cannot read its disks";
  }
  const auto is_foreign = [&](const sbd::Watcher& one) {
    return !std::ranges::contains(daemon_->settings.disks, one.disk);
  };
  return std::ranges::any_of(process.watchers, is_foreign) ? sbd_settings_changed : "";
}

void SbdWatch::make_report() {
  SbdReport report;
  if (daemon_) {
    report = {true, daemon_fault(), daemon_->process.watchdog};
    bool complete = true;
    for (Disk& disk : daemon_->disks) {
      complete = update(disk) && complete;
      const std::uint32_t watchdog_s = std::max(disk.known.watchdog_s, daemon_->process.watchdog_s);
      report.reset_s = std::max(report.reset_s, sbd::longest_reset(watchdog_s, disk.loop_s, daemon_->settings.io_s));
      report.disks.push_back(disk.known);
    }
    if (!complete && report.fault.empty()) return;
  }
  if (std::exchange(report_, report) != report) changed_(report_);
}

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// See sbd_process.hpp.
#include "daemon/execd/sbd/sbd_process.hpp"

#include <fcntl.h>

#include <filesystem>
#include <sstream>

#include "core/base/format.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

std::uint32_t number_in_file(const std::string& path) {
  std::uint32_t number = 0;
  std::istringstream{read_file(path).value_or("")} >> number;
  return number;
}

std::string process_title(const Settings& settings, std::uint32_t pid) {
  const std::string line = read_file(formatted("{}/{}/cmdline", settings.proc_directory, pid)).value_or("");
  return line.substr(0, line.find('\0'));
}

void find_open_watchdog(const Settings& settings, std::uint32_t pid, SbdProcess& process) {
  constexpr std::string_view plain = "/dev/watchdog";
  for (const auto& entry : Listing{formatted("{}/{}/fd", settings.proc_directory, pid)}) {
    std::error_code closed;
    const std::string target = std::filesystem::read_symlink(entry.path(), closed).string();
    if (!target.starts_with(plain) || target.find_first_not_of("0123456789", plain.size()) != std::string::npos)
      continue;
    process.watchdog = target;
    const std::string number = target == plain ? "0" : target.substr(plain.size());
    process.watchdog_s = number_in_file(formatted("{}/watchdog{}/timeout", settings.watchdog_directory, number));
  }
}

}  // namespace

std::optional<SbdProcess> find_sbd(const Settings& settings) {
  const std::uint32_t pid = number_in_file(settings.sbd_pid_file);
  if (pid == 0 || !process_title(settings, pid).starts_with("sbd: inquisitor")) return std::nullopt;
  std::error_code error;
  const auto started = std::filesystem::last_write_time(settings.sbd_pid_file, error);
  SbdProcess process{formatted("{} {}", pid, started.time_since_epoch().count())};
  find_open_watchdog(settings, pid, process);
  std::istringstream children{
      read_file(formatted("{0}/{1}/task/{1}/children", settings.proc_directory, pid)).value_or("")};
  for (std::uint32_t child = 0; children >> child;) {
    const std::string title = process_title(settings, child);
    if (auto watcher = sbd::parse_watcher(title)) process.watchers.push_back(std::move(*watcher));
    if (title.starts_with("sbd: watcher: Cluster")) process.watches_corosync = true;
    if (title.starts_with("sbd: watcher: Pacemaker")) process.watches_pacemaker = true;
  }
  return process;
}

std::string sbd_settings_directory(const Settings& settings) {
  std::error_code error;
  return std::filesystem::exists(settings.etc_directory + "/sysconfig/sbd", error) ? "sysconfig" : "default";
}

std::optional<std::string> sbd_settings_at_start(const Settings& settings, const SbdProcess& process,
                                                 bool just_started) {
  const std::string copy = settings.run_directory + "/sbd-settings";
  const std::string heading = "# " + process.identity + "\n";
  if (const auto kept = read_file(copy); kept && kept->starts_with(heading)) return *kept;
  const std::string file = formatted("{}/{}/sbd", settings.etc_directory, sbd_settings_directory(settings));
  std::string text = heading + read_file(file).value_or("");
  std::error_code error;
  const auto written = std::filesystem::last_write_time(file, error);
  if (!just_started && written > std::filesystem::last_write_time(settings.sbd_pid_file, error)) return std::nullopt;
  static_cast<void>(replace_file(AT_FDCWD, copy, text));  // if this fails, a later change merely counts as a fault
  return text;
}

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// See load_evidence.hpp.
#include "daemon/execd/rollout/load_evidence.hpp"

#include <fmt/core.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>

#include "core/base/split.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr auto reloading_servers = std::to_array<std::string_view>({"haproxy", "nginx", "apache2", "httpd"});
constexpr auto server_wrappers = std::to_array<std::string_view>({"sh", "dash", "bash", "conmon"});

/// Not its `comm`, which is the name of a script, or is changed by the process. Empty if it has ended.
std::string program_of_process(const std::filesystem::path& process) {
  std::error_code gone;
  const std::string name = std::filesystem::read_symlink(process / "exe", gone).filename();
  return name.substr(0, name.find(" (deleted)"));
}

std::vector<pid_t> processes_below(const std::string& cgroup) {
  std::vector<pid_t> all;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry{cgroup, error}, end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().filename() != "cgroup.procs") continue;
    std::istringstream numbers{read_file(entry->path()).value_or("")};
    for (pid_t pid = 0; numbers >> pid;) all.push_back(pid);
  }
  return all;
}

std::string with_blanks(std::string field) {
  for (std::size_t at = 0; (at = field.find("\\040", at)) != std::string::npos;) field.replace(at, 4, " ");
  return field;
}

bool has_mount_of(const std::filesystem::path& process, const std::filesystem::path& file, bool only_replaced) {
  constexpr std::string_view replaced_mark = "//deleted";
  std::istringstream lines{read_file(process / "mountinfo").value_or("")};
  for (std::string line; std::getline(lines, line);) {
    const std::vector<std::string> fields = split_at_blanks(line);
    if (fields.size() < 5) continue;
    std::string source = with_blanks(fields[3]);  // within its file system, which may be mounted anywhere
    if (source.ends_with(replaced_mark)) {
      source.resize(source.size() - replaced_mark.size());
      if (file.native().ends_with(source) || source.ends_with(file.native())) return true;
    } else if (!only_replaced && std::filesystem::path{source}.filename() == file.filename()) {
      const std::filesystem::path seen = process.native() + "/root" + with_blanks(fields[4]);
      std::error_code ignored;
      // The replacement removes a mount of the file on itself, as ReadOnlyPaths= makes it.
      const bool is_on_itself = seen.filename() == file.filename() &&
                                std::filesystem::equivalent(seen.parent_path(), file.parent_path(), ignored);
      if (!is_on_itself && std::filesystem::equivalent(seen, file, ignored)) return true;
    }
  }
  return false;
}

}  // namespace

std::set<pid_t> server_processes(const std::string& cgroup, bool is_server) {
  std::set<pid_t> servers;
  for (const pid_t pid : processes_below(cgroup)) {
    const std::string program = program_of_process(fmt::format("/proc/{}", pid));
    if (std::ranges::count(reloading_servers, program) > 0) {
      servers.insert(pid);
    } else if (!is_server && !program.empty() && std::ranges::count(server_wrappers, program) == 0) {
      return {};
    }
  }
  return servers;
}

std::string process_with_mount_of(const std::string& path, bool only_replaced) {
  // All processes are asked, because those of a container are not in the cgroup of the unit that starts it.
  std::set<std::pair<std::string, std::string>> views;
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc", error}, end; !error && entry != end; entry.increment(error)) {
    const std::filesystem::path& process = entry->path();
    if (process.filename().native().find_first_not_of("0123456789") != std::string::npos) continue;
    std::error_code gone;  // mountinfo has only the mounts below the root of the process
    if (views
            .emplace(std::filesystem::read_symlink(process / "ns/mnt", gone),
                     std::filesystem::read_symlink(process / "root", gone))
            .second &&
        has_mount_of(process, path, only_replaced))
      return fmt::format("{} (process {})", program_of_process(process), process.filename().native());
  }
  return {};
}

OpenWatch::OpenWatch(const std::vector<std::string>& paths) : events_{inotify_init1(IN_NONBLOCK | IN_CLOEXEC)} {
  for (const std::string& path : paths)
    waiting_.emplace(inotify_add_watch(events_.get(), path.c_str(), IN_OPEN | IN_ONESHOT), path);
}

std::vector<std::string> OpenWatch::unopened() {
  inotify_event event{};  // the event of a watched file has no name behind it
  while (read(events_.get(), &event, sizeof event) > 0) {
    if ((event.mask & IN_OPEN) != 0) waiting_.erase(event.wd);
  }
  std::vector<std::string> paths;
  paths.reserve(waiting_.size());
  for (const auto& [watch, path] : waiting_) paths.push_back(path);
  return paths;
}

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// See load_evidence.hpp.
#include "daemon/execd/rollout/load_evidence.hpp"

#include <sys/inotify.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/readiness/server_processes.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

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

std::string process_with_mount_of(const std::string& path, bool only_replaced) {
  // All processes are asked, because those of a container are not in the cgroup of the unit that starts it.
  std::set<std::pair<std::string, std::string>> views;
  for (const auto& entry : Listing{"/proc"}) {
    const std::filesystem::path& process = entry.path();
    if (process.filename().native().find_first_not_of("0123456789") != std::string::npos) continue;
    std::error_code gone;  // mountinfo has only the mounts below the root of the process
    if (views
            .emplace(std::filesystem::read_symlink(process / "ns/mnt", gone),
                     std::filesystem::read_symlink(process / "root", gone))
            .second &&
        has_mount_of(process, path, only_replaced))
      return formatted("{} (process {})", program_of_process(process), process.filename().native());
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

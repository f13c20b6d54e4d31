// SPDX-License-Identifier: Apache-2.0
// See cgroup.hpp.
#include "platform/process/cgroup.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <memory>

#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/session.hpp"

namespace duet {

namespace {

struct Mount {
  std::string_view root;   ///< of the hierarchy, what is mounted here
  std::string_view point;  ///< where
  std::string_view options;
  bool unified = false;
};

std::vector<Mount> cgroup_mounts(std::string_view mountinfo) {
  std::vector<Mount> mounts;
  for (const std::string_view line : split(mountinfo, '\n')) {
    const auto fields = split_keeping_empty(line, ' ');
    const auto dash = std::find(fields.begin(), fields.end(), "-");
    if (fields.size() < 7 || fields.end() - dash < 4) continue;
    const bool unified = dash[1] == "cgroup2";
    if (unified || dash[1] == "cgroup") mounts.push_back({fields[3], fields[4], dash[3], unified});
  }
  return mounts;
}

bool has_option(std::string_view options, std::string_view wanted) {
  const auto parts = split(options, ',');
  return std::ranges::contains(parts, wanted);
}

/// `path` seen from a mount of `root`; nothing if it is not below it.
std::optional<std::string> below(std::string_view path, std::string_view root) {
  if (root == "/") return std::string{path == "/" ? "" : path};
  if (path == root) return std::string{};
  if (path.starts_with(root) && path[root.size()] == '/') return std::string{path.substr(root.size())};
  return std::nullopt;
}

/// Better ones are lower: systemd's own hierarchy is delegated with the unit; the others are a way out.
int preference(const CgroupPlace& place) {
  if (place.hierarchy == "unified") return 0;
  if (place.hierarchy == "name=systemd") return 1;
  return place.hierarchy == "pids" ? 2 : 3;
}

std::vector<pid_t> processes(const std::string& directory) {
  std::vector<pid_t> found;
  const auto text = read_file(directory + "/cgroup.procs");
  if (!text) return found;
  for (const std::string_view line : split(*text, '\n')) {
    // 0 stands for a process of another namespace; 1 must never be hit.
    if (const auto pid = leading_number<pid_t>(line); pid > 1) found.push_back(*pid);
  }
  return found;
}

/// The cgroups right below one. An agent may make some: container engines do.
std::vector<std::string> below_cgroup(const std::string& directory) {
  std::vector<std::string> found;
  for (const auto& entry : Listing{directory}) {
    if (std::error_code gone; entry.is_directory(gone)) found.push_back(entry.path());
  }
  return found;
}

}  // namespace

std::vector<CgroupPlace> cgroup_places(std::string_view mountinfo, std::string_view cgroup) {
  std::vector<CgroupPlace> places;
  const auto mounts = cgroup_mounts(mountinfo);
  for (const std::string_view line : split(cgroup, '\n')) {
    const auto first = line.find(':');
    const auto second = line.find(':', first + 1);
    if (first == std::string_view::npos || second == std::string_view::npos) continue;
    const std::string_view hierarchy = line.substr(first + 1, second - first - 1);
    const std::string_view path = line.substr(second + 1);
    for (const Mount& mount : mounts) {
      const bool same = hierarchy.empty()
                            ? mount.unified
                            : !mount.unified && has_option(mount.options, split_keeping_empty(hierarchy, ',')[0]);
      const auto relative = same ? below(path, mount.root) : std::nullopt;
      if (!relative) continue;
      places.push_back({std::string{mount.point} + *relative, hierarchy.empty() ? "unified" : std::string{hierarchy}});
      break;
    }
  }
  std::stable_sort(places.begin(), places.end(),
                   [](const CgroupPlace& a, const CgroupPlace& b) { return preference(a) < preference(b); });
  return places;
}

Result<CgroupTree> CgroupTree::create(const std::string& name) {
  const auto mountinfo = read_file("/proc/self/mountinfo");
  const auto own = read_file("/proc/self/cgroup");
  if (!mountinfo || !own) return fail(Errc::not_permitted, "cannot read /proc/self/cgroup");
  for (const CgroupPlace& place : cgroup_places(*mountinfo, *own)) {
    const std::string root = place.directory + '/' + name;
    if (mkdir(root.c_str(), 0755) != 0 && errno != EEXIST) continue;
    // It may exist and belong to another mount of a hybrid set-up where nothing can be put in: try it.
    const std::string trial = root + "/trial";
    if (mkdir(trial.c_str(), 0755) != 0 && errno != EEXIST) continue;
    const bool usable = access((trial + "/cgroup.procs").c_str(), W_OK) == 0;
    rmdir(trial.c_str());
    if (usable) return CgroupTree{root, place.hierarchy};
  }
  return fail(Errc::not_permitted, "cannot create a child cgroup");
}

Result<std::string> CgroupTree::make(const std::string& name) {
  std::string directory = path(name);
  if (mkdir(directory.c_str(), 0755) == 0 || errno == EEXIST) return directory;
  return fail(Errc::backend, directory + ": " + std::strerror(errno));
}

void CgroupTree::kill(const std::string& directory) {
  const UniqueFd all{open((directory + "/cgroup.kill").c_str(), O_WRONLY | O_CLOEXEC)};
  if (all && write(all.get(), "1", 1) == 1) return;
  for (const pid_t pid : processes(directory)) ::kill(mutant::active("M19") ? 0 : pid, SIGKILL);
  for (const std::string& lower : below_cgroup(directory)) kill(lower);
}

void CgroupTree::signal(const std::string& directory, int number) {
  for (const pid_t pid : processes(directory)) {
    if (pid > 0) ::kill(pid, number);
  }
  for (const std::string& lower : below_cgroup(directory)) signal(lower, number);
}

bool CgroupTree::is_empty(const std::string& directory) {
  // Version 2 knows of what is below, version 1 has no such file.
  if (const auto events = read_file(directory + "/cgroup.events", 4096)) {
    return events->find("populated 1") == std::string::npos;
  }
  const auto lower = below_cgroup(directory);
  return processes(directory).empty() && std::all_of(lower.begin(), lower.end(), is_empty);
}

pid_t CgroupTree::main_process(const std::string& directory) {
  const std::vector<pid_t> all = processes(directory);
  pid_t main = 0;
  for (const pid_t pid : all) {
    const pid_t parent = parent_of(pid);
    if (parent == 0 || std::ranges::contains(all, parent)) continue;
    if (main != 0) return 0;
    main = pid;
  }
  return main;
}

bool CgroupTree::remove(const std::string& directory) {
  if (rmdir(directory.c_str()) == 0 || errno == ENOENT) return true;
  if (!is_empty(directory)) return false;
  for (const std::string& lower : below_cgroup(directory)) {
    if (!remove(lower)) return false;
  }
  return rmdir(directory.c_str()) == 0 || errno == ENOENT;
}

std::vector<std::string> CgroupTree::list() const {
  std::vector<std::string> names;
  for (const std::string& path : below_cgroup(root_)) names.push_back(path.substr(path.rfind('/') + 1));
  return names;
}

}  // namespace duet

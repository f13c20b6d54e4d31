// SPDX-License-Identifier: Apache-2.0
// See confinement.hpp.
#include "daemon/execd/readiness/confinement.hpp"

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <span>
#include <sstream>

#include "core/base/format.hpp"
#include "daemon/execd/readiness/storage.hpp"
#include "platform/clock/clock.hpp"
#include "platform/loop/start_thread.hpp"
#include "platform/process/listing.hpp"

namespace duet::execd {

namespace {

namespace fs = std::filesystem;
using PathSet = std::set<fs::path>;

/// Each entry of a copied directory costs a mount.
constexpr std::size_t copied_entries_max = 2000;

std::unexpected<Error> unconfined(std::string_view step) {
  const std::string reason = std::generic_category().message(errno);
  return fail(Errc::refused, formatted("the test cannot {}: {}", step, reason));
}

/// Needs Linux 5.12. glibc declares mount_setattr() only from 2.36 on.
bool make_all_read_only() {
  const std::array<std::uint64_t, 4> attributes{/*set*/ MS_RDONLY, /*clear*/ 0, /*propagation*/ MS_SLAVE, 0};
  return unshare(CLONE_NEWNS) == 0 &&
         syscall(SYS_mount_setattr, AT_FDCWD, "/", AT_RECURSIVE, attributes.data(), sizeof attributes) == 0;
}

bool add_filter(std::span<sock_filter> code) {
  const sock_fprog filter{static_cast<unsigned short>(code.size()), code.data()};
  return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

/// listen() succeeds without effect. A socket that is only bound takes no client, and obstructs no server's start.
bool disable_listening() {
  std::array<sock_filter, 4> code{{{BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
                                   {BPF_JMP | BPF_JEQ, 0, 1, SYS_listen},
                                   {BPF_RET, 0, 0, SECCOMP_RET_ERRNO},
                                   {BPF_RET, 0, 0, SECCOMP_RET_ALLOW}}};
  return add_filter(code);
}

/// SO_REUSEADDR is set without effect. nginx before 1.21.1 would otherwise bind the UDP ports of the running server,
/// and take its packets. Its test accepts an address that is in use, and its start waits for one.
bool disable_address_reuse() {
  constexpr std::uint32_t low_half = std::endian::native == std::endian::little ? 0 : 4;
  std::array<sock_filter, 8> code{{{BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
                                   {BPF_JMP | BPF_JEQ, 0, 5, SYS_setsockopt},
                                   {BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, args[1]) + low_half},
                                   {BPF_JMP | BPF_JEQ, 0, 3, SOL_SOCKET},
                                   {BPF_LD | BPF_ABS, 0, 0, offsetof(seccomp_data, args[2]) + low_half},
                                   {BPF_JMP | BPF_JEQ, 0, 1, SO_REUSEADDR},
                                   {BPF_RET, 0, 0, SECCOMP_RET_ERRNO},
                                   {BPF_RET, 0, 0, SECCOMP_RET_ALLOW}}};
  return add_filter(code);
}

fs::path without_links(const fs::path& path) {
  std::error_code error;
  const fs::path found = fs::weakly_canonical(path, error);
  return found.has_filename() ? found : found.parent_path();
}

/// The directory that a write to the path would change.
fs::path changed_directory(const fs::path& written) {
  fs::path path = without_links(written);
  std::error_code error;
  while (path.has_relative_path() && !fs::is_directory(path, error)) path = path.parent_path();
  return path;
}

bool copy_rights(const fs::path& from, const fs::path& to) {
  constexpr const char* acl_name = "system.posix_acl_access";
  struct stat old {};
  if (stat(from.c_str(), &old) != 0) return errno == ENOENT;
  std::array<char, 1024> acl{};
  const ssize_t size = getxattr(from.c_str(), acl_name, acl.data(), acl.size());
  return chown(to.c_str(), old.st_uid, old.st_gid) == 0 && chmod(to.c_str(), old.st_mode & ALLPERMS) == 0 &&
         (size <= 0 || setxattr(to.c_str(), acl_name, acl.data(), static_cast<std::size_t>(size), 0) == 0);
}

/// A source that is missing, or has just been removed, is no failure.
bool bind_path(const fs::path& from, const fs::path& to) {
  struct stat source {};
  if (stat(from.c_str(), &source) != 0) return errno == ENOENT;
  const int made = S_ISDIR(source.st_mode) ? mkdir(to.c_str(), 0755) : mknod(to.c_str(), S_IFREG, 0);
  if (made != 0 && errno != EEXIST) return false;
  return mount(from.c_str(), to.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0 || errno == ENOENT;
}

/// Covers a directory with one in memory. Logs and the files in `written` are empty there, and all else is the
/// read-only original. An overlay file system would instead copy each log that the test opens, however large.
bool copy_to_memory(const fs::path& directory, const PathSet& written) {
  const UniqueFd covered{open(directory.c_str(), O_PATH | O_CLOEXEC)};
  const fs::path original = formatted("/proc/self/fd/{}", covered.get());
  if (!covered || mount("tmpfs", directory.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "size=64m") != 0) return false;
  std::size_t count = 0;
  std::error_code error;
  Listing listing{original};
  for (const auto& entry : listing) {
    const std::string name = entry.path().filename();
    const fs::path copy = directory / name;
    const bool is_written =
        name.ends_with(".log") || name.ends_with("_log") || name.ends_with(".pid") || written.contains(copy);
    if (name.ends_with(".gz")) continue;  // a rotated log
    if (++count > copied_entries_max) {
      errno = EMLINK;
      return false;
    }
    if (entry.is_symlink(error)) {
      fs::copy_symlink(entry.path(), copy, error);
    } else if (is_written && entry.is_regular_file(error)) {
      if (mknod(copy.c_str(), S_IFREG, 0) != 0 || !copy_rights(entry.path(), copy)) return false;
    } else if (!bind_path(entry.path(), copy)) {
      return false;
    }
  }
  return !listing.error() && copy_rights(original, directory);
}

/// Changes the calling thread for good, and what that starts.
class ConfinedThread {
 public:
  explicit ConfinedThread(const ServiceTest& test) : test_{test}, around_{test.surroundings} {}

  Result<void> enter(const PathSet& written) {
    if (!make_all_read_only() || !disable_listening() ||
        (test_.software == Software::nginx && !disable_address_reuse()))
      return unconfined("be kept from changing the machine");
    umask(S_IWGRP | S_IWOTH);
    for (const std::string& directory : around_.storage) {
      if (around_.sees_storage) storage_.insert(without_links(directory));
      if (!around_.sees_storage) umount2(directory.c_str(), MNT_DETACH);  // fails where it is not mounted
    }
    for (const std::string& directory : around_.own_directories) {
      if (!make_own_directory(directory, written)) return unconfined("create " + directory);
    }
    for (const auto& [from, to] : around_.binds) {
      if (touches_storage(without_links(from)) || touches_storage(without_links(to)))
        return fail(Errc::refused, "its unit binds a path of the cluster's storage");
      if (!make_parents(to, written) || !bind_path(from, to)) return unconfined("mount " + to);
    }
    for (const fs::path& path : written) {
      if (!allow_write(path, written)) return unconfined("copy a directory to which it writes");
    }
    if (chdir(around_.working_directory.c_str()) != 0) return unconfined("enter " + around_.working_directory);
    return {};
  }

 private:
  /// A mount at, above or below the cluster's file system would keep that mounted here after its resource has stopped,
  /// while the other node mounts it.
  [[nodiscard]] bool touches_storage(const fs::path& path) const {
    return std::ranges::any_of(storage_, [&](const fs::path& mounted) {
      const auto ends = std::mismatch(path.begin(), path.end(), mounted.begin(), mounted.end());
      return ends.first == path.end() || ends.second == mounted.end();
    });
  }

  /// A directory that must not be covered stays read-only, and the test then has no verdict.
  [[nodiscard]] bool allow_write(const fs::path& path, const PathSet& written) const {
    const fs::path directory = changed_directory(path);
    const bool is_copy = access(directory.c_str(), W_OK) == 0;
    return is_copy || !directory.has_relative_path() || touches_storage(directory) ||
           copy_to_memory(directory, written);
  }

  [[nodiscard]] bool make_parents(const fs::path& path, const PathSet& written) const {
    std::error_code error;
    if (fs::exists(path, error)) return true;
    if (!allow_write(path, written)) return false;
    fs::create_directories(path.parent_path(), error);
    return !error;
  }

  /// As systemd does before a start.
  [[nodiscard]] bool make_own_directory(const fs::path& path, const PathSet& written) const {
    if (access(path.c_str(), F_OK) == 0) return true;
    const Account owner = test_.account.value_or(Account{});
    return make_parents(path, written) && mkdir(path.c_str(), 0755) == 0 &&
           chown(path.c_str(), owner.user, owner.group) == 0;
  }

  const ServiceTest& test_;
  const TestSurroundings& around_;
  PathSet storage_;
};

Result<ProgramEnd> run_confined_once(const ServiceTest& test, const PathSet& written) {
  Result<ProgramEnd> end = fail(Errc::busy, "the machine has no thread left for the test");
  std::thread thread = start_thread([&] {
    const auto entered = ConfinedThread{test}.enter(written);
    end = entered ? run_test_program(test) : std::unexpected{entered.error()};
  });
  if (thread.joinable()) thread.join();
  return end;
}

/// Adds the paths to which the test could not write. False if none is new.
bool add_refused_writes(const std::string& output, PathSet& written) {
  const std::size_t before = written.size();
  std::istringstream lines{output};
  for (std::string line; std::getline(lines, line);) {
    if (!tells_of_refused_write(line)) continue;
    // A place in the configuration stands in brackets before the path, or comes after it.
    for (const std::string& path : paths_named_in(line)) {
      if (line.contains('[' + path + ':')) continue;
      if (access(changed_directory(path).c_str(), W_OK) == 0) written.insert(without_links(path));
      break;
    }
  }
  return written.size() > before;
}

/// The directories to which each test has written, so that its next examination needs one run.
class WrittenDirectories {
 public:
  PathSet take(const ServiceTest& test) {
    const std::lock_guard lock{mutex_};
    return std::exchange(by_command_[test.command], {});
  }
  void keep(const ServiceTest& test, const PathSet& written) {
    PathSet directories;
    for (const fs::path& path : written) directories.insert(changed_directory(path));
    const std::lock_guard lock{mutex_};
    by_command_[test.command] = std::move(directories);
  }

 private:
  std::mutex mutex_;
  std::map<std::vector<std::string>, PathSet> by_command_;
};

}  // namespace

bool cover_with_copy(const std::string& directory) {
  return copy_to_memory(directory, {});
}

bool tells_of_refused_write(std::string_view line) {
  const auto has = [line](std::string_view words) { return line.contains(words); };
  return has("Read-only file system") || (has("Failed to open") && has("log file"));  // ModSecurity gives no reason
}

Result<ProgramEnd> run_confined(const ServiceTest& test) {
  static auto* const known = new WrittenDirectories;  // never taken down, as the threads that use it
  PathSet written = known->take(test);
  const Instant last_start = boot_now() + test.limit / 2;
  Result<ProgramEnd> end = run_confined_once(test, written);
  while (end && end->exit_code != 0 && add_refused_writes(end->output, written) && boot_now() < last_start)
    end = run_confined_once(test, written);
  if (end) known->keep(test, written);
  return end;
}

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// See own_space.hpp.
#include "daemon/execd/common/own_space.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "core/base/format.hpp"
#include "platform/process/listing.hpp"
// This header must come after sys/mount.h: the reverse order does not compile before glibc 2.36.
#include <linux/mount.h>

#include <cerrno>
#include <filesystem>
#include <system_error>
#include <vector>

#include "platform/loop/unique_fd.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// The size is only a limit: tmpfs allocates on use. A thousand results with the longest output need half of it.
constexpr const char* own_space_size = "256m";

// The mount API is called through syscall(): glibc has its wrappers from 2.36 on, and RHEL 9 has 2.34.
UniqueFd detached_tmpfs() {
  const UniqueFd context{static_cast<int>(syscall(SYS_fsopen, "tmpfs", FSOPEN_CLOEXEC))};
  const auto configure = [&](fsconfig_command command, const char* key, const char* value) {
    return syscall(SYS_fsconfig, context.get(), command, key, value, 0) == 0;
  };
  const auto set = [&](const char* key, const char* value) { return configure(FSCONFIG_SET_STRING, key, value); };
  if (!context || !set("source", "tmpfs") || !set("size", own_space_size) || !set("mode", "0700") ||
      !configure(FSCONFIG_CMD_CREATE, nullptr, nullptr)) {
    return {};
  }
  constexpr unsigned attributes = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV | MOUNT_ATTR_NOEXEC;
  return UniqueFd{static_cast<int>(syscall(SYS_fsmount, context.get(), FSMOUNT_CLOEXEC, attributes))};
}

}  // namespace

Result<void> give_own_space(const std::string& directory) {
  const auto failed = [&](int number) {
    return fail(Errc::storage, "cannot mount a tmpfs on " + directory + ": " + std::generic_category().message(number));
  };
  const UniqueFd covered{open(directory.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)};
  struct stat own {};
  struct stat parent {};
  if (!covered || fstat(covered.get(), &own) != 0 || fstatat(covered.get(), "..", &parent, 0) != 0)
    return failed(errno);
  if (own.st_dev != parent.st_dev) return {};
  std::vector<std::string> names;
  std::error_code error;
  Listing listing{directory};
  for (const auto& entry : listing) {
    if (!entry.is_regular_file(error)) return fail(Errc::busy, directory + " is in use");
    names.push_back(entry.path().filename());
  }
  if (listing.error()) return failed(listing.error().value());
  const UniqueFd space = detached_tmpfs();
  if (!space) return failed(errno);
  for (const std::string& name : names) {
    const auto content = read_file(covered.get(), name);
    if (!content) return fail(Errc::storage, content.error().what);
    DUET_TRY(replace_file(space.get(), name, *content));
  }
  if (syscall(SYS_move_mount, space.get(), "", AT_FDCWD, directory.c_str(), MOVE_MOUNT_F_EMPTY_PATH) != 0)
    return failed(errno);
  for (const std::string& name : names) unlinkat(covered.get(), name.c_str(), 0);
  return {};
}

Result<void> give_agents_own_space() {
  constexpr const char* directory = "/run/resource-agents";
  struct stat own {};
  struct stat parent {};
  std::error_code error;
  if (lstat(directory, &own) != 0 || stat("/run", &parent) != 0 || !S_ISDIR(own.st_mode) ||
      own.st_dev != parent.st_dev || !std::filesystem::is_empty(directory, error))
    return {};
  const std::string options =
      formatted("size={},mode={:o},uid={},gid={}", own_space_size, own.st_mode & 07777U, own.st_uid, own.st_gid);
  if (mount("tmpfs", directory, "tmpfs", MS_NOSUID | MS_NODEV, options.c_str()) == 0) return {};
  return fail(Errc::storage,
              formatted("cannot mount a tmpfs on {}: {}", directory, std::generic_category().message(errno)));
}

}  // namespace duet::execd

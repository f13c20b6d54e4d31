// SPDX-License-Identifier: Apache-2.0
// See file_swap.hpp.
#include "daemon/execd/rollout/file_swap.hpp"

#include <fcntl.h>
#include <linux/limits.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "core/base/format.hpp"
#include "daemon/execd/readiness/confinement.hpp"
#include "platform/listed/list.hpp"
#include "platform/loop/start_thread.hpp"
#include "platform/process/write_file.hpp"

namespace duet::execd {

namespace {

constexpr const char* swap_name = ".duet-rollout";

std::unexpected<Error> swap_error(const char* verb, const std::string& path) {
  const std::string reason = std::generic_category().message(errno);
  return fail(Errc::storage, formatted("cannot {} {}: {}", verb, path, reason));
}

/// A path for the calls that take no O_PATH descriptor.
std::string path_of_descriptor(const UniqueFd& fd) {
  return formatted("/proc/self/fd/{}", fd.get());
}

bool copy_attributes(const UniqueFd& from, int to) {
  fremovexattr(to, "system.posix_acl_access");  // the new file may have inherited one from its directory
  const std::string source = path_of_descriptor(from);
  std::string names(XATTR_LIST_MAX, '\0');
  std::string value(XATTR_SIZE_MAX, '\0');
  const ssize_t listed = listxattr(source.c_str(), names.data(), names.size());
  if (listed < 0) return errno == ENOTSUP;
  for (std::size_t at = 0; std::cmp_less(at, listed); at = names.find('\0', at) + 1) {
    const std::string_view name{&names[at]};
    if (name == "security.ima" || name == "security.evm") continue;  // they sign the old content
    const ssize_t size = getxattr(source.c_str(), &names[at], value.data(), value.size());
    if (size < 0 || fsetxattr(to, &names[at], value.data(), static_cast<std::size_t>(size), 0) != 0) return false;
  }
  return true;
}

/// Writes a file with the owner and mode of `model`. False: errno has the reason.
bool write_like(const UniqueFd& model, int directory, const std::string& name, std::string_view content,
                FileWrite how) {
  struct stat old {};
  if (fstat(model.get(), &old) != 0) return false;
  how.mode = old.st_mode & ALLPERMS;
  how.owner = {old.st_uid, old.st_gid};
  const std::error_code error = write_whole_file(directory, name, content, how);
  errno = error.value();
  return !error;
}

Result<void> mount_over(const std::string& path, std::string_view content, const std::string& scratch) {
  if (unshare(CLONE_NEWNS) != 0 || mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0)
    return swap_error("make private mounts for the test of", path);
  const auto target = open_without_links(path);
  if (!target && target.error().code == Errc::not_found) {
    const std::filesystem::path directory = std::filesystem::path{path}.parent_path();
    const auto missing = missing_directories(directory);
    if (!cover_with_copy(missing.empty() ? directory : missing.front().parent_path()))
      return swap_error("make room for the test of", path);
    DUET_TRY(make_directories(directory));
    return add_file(path, content);
  }
  if (!target) return std::unexpected{target.error()};
  // In a file system of its own, a rejected key reaches no disk.
  const std::string draft = scratch + '/' + swap_name;
  if (mount("tmpfs", scratch.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "mode=0700") != 0 ||
      !write_like(*target, AT_FDCWD, draft, content, {.durable = false}) ||
      mount(draft.c_str(), path_of_descriptor(*target).c_str(), nullptr, MS_BIND, nullptr) != 0 ||
      umount2(scratch.c_str(), MNT_DETACH) != 0)
    return swap_error("mount the new content over", path);
  return {};
}

}  // namespace

Result<void> swap_file(const std::string& path, std::string_view content) {
  const std::filesystem::path parts{path};
  const auto old = open_without_links(parts);
  const auto parent = open_without_links(parts.parent_path());
  if (!old || !parent) return std::unexpected{old ? parent.error() : old.error()};
  // Include patterns skip a draft whose name begins with a dot.
  const FileWrite how{.draft = swap_name, .finish = [&](int draft) { return copy_attributes(*old, draft); }};
  if (!write_like(*old, parent->get(), parts.filename(), content, how)) return swap_error("replace", path);
  return {};
}

Result<void> add_file(const std::filesystem::path& path, std::string_view content) {
  const auto parent = DUET_TRY(open_without_links(path.parent_path()));
  const FileWrite how{
      .owner = std::pair<uid_t, gid_t>{0, 0}, .overwrite = false, .draft = swap_name, .finish = [](int draft) {
        fremovexattr(draft, "system.posix_acl_access");  // inherited from the directory
        return true;
      }};
  errno = write_whole_file(parent.get(), path.filename(), content, how).value();
  if (errno != 0) return swap_error("add", path);
  return {};
}

Result<void> remove_file(const std::filesystem::path& path) {
  const auto parent = DUET_TRY(open_without_links(path.parent_path()));
  const UniqueFd directory{openat(parent.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (!directory || unlinkat(directory.get(), path.filename().c_str(), 0) != 0 || fsync(directory.get()) != 0)
    return swap_error("remove", path);
  return {};
}

std::vector<std::filesystem::path> missing_directories(std::filesystem::path path) {
  std::vector<std::filesystem::path> missing;
  for (; path.has_relative_path(); path = path.parent_path()) {
    const auto present = open_without_links(path);
    if (present || present.error().code != Errc::not_found) break;
    missing.insert(missing.begin(), path);
  }
  return missing;
}

void remove_empty_directories(std::filesystem::path path, std::size_t levels) {
  for (; levels > 0; --levels, path = path.parent_path()) {
    if (const auto parent = open_without_links(path.parent_path()))
      unlinkat(parent->get(), path.filename().c_str(), AT_REMOVEDIR);
  }
}

Result<void> make_directories(const std::filesystem::path& path) {
  for (const std::filesystem::path& one : missing_directories(path)) {
    const auto parent = DUET_TRY(open_without_links(one.parent_path()));
    if (mkdirat(parent.get(), one.filename().c_str(), 0700) != 0) return swap_error("create", one);
    const UniqueFd made{openat(parent.get(), one.filename().c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)};
    if (!made || fchmod(made.get(), 0755) != 0 || fsync(made.get()) != 0) return swap_error("create", one);
  }
  return {};
}

Result<void> with_files_swapped(const std::map<std::string, std::string_view>& contents, const std::string& scratch,
                                const std::function<void()>& work) {
  Result<void> mounted = fail(Errc::busy, "the machine has no thread left for the test");
  std::thread thread = start_thread([&] {
    mounted = {};
    for (const auto& [path, content] : contents) {
      if (mounted = mount_over(path, content, scratch); !mounted) return;
    }
    work();
  });
  if (thread.joinable()) thread.join();
  return mounted;
}

}  // namespace duet::execd

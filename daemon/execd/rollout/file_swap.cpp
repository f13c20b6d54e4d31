// SPDX-License-Identifier: Apache-2.0
// See file_swap.hpp.
#include "daemon/execd/rollout/file_swap.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <linux/limits.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "daemon/execd/readiness/list.hpp"
#include "platform/loop/start_thread.hpp"

namespace duet::execd {

namespace {

constexpr const char* swap_name = ".duet-rollout";

tl::unexpected<Error> swap_error(const char* verb, const std::string& path) {
  const std::string reason = std::generic_category().message(errno);
  return fail(Errc::storage, fmt::format("cannot {} {}: {}", verb, path, reason));
}

/// A path for the calls that take no O_PATH descriptor.
std::string path_of_descriptor(const UniqueFd& fd) {
  return fmt::format("/proc/self/fd/{}", fd.get());
}

bool copy_attributes(const UniqueFd& from, const UniqueFd& to) {
  fremovexattr(to.get(), "system.posix_acl_access");  // the new file may have inherited one from its directory
  const std::string source = path_of_descriptor(from);
  std::string names(XATTR_LIST_MAX, '\0');
  std::string value(XATTR_SIZE_MAX, '\0');
  const ssize_t listed = listxattr(source.c_str(), names.data(), names.size());
  if (listed < 0) return errno == ENOTSUP;
  for (std::size_t at = 0; std::cmp_less(at, listed); at = names.find('\0', at) + 1) {
    const std::string_view name{&names[at]};
    if (name == "security.ima" || name == "security.evm") continue;  // they sign the old content
    const ssize_t size = getxattr(source.c_str(), &names[at], value.data(), value.size());
    if (size < 0 || fsetxattr(to.get(), &names[at], value.data(), static_cast<std::size_t>(size), 0) != 0) return false;
  }
  return true;
}

/// Creates a file with the owner and mode of `model`. After a failure the result is empty, and errno has the reason.
UniqueFd create_like(const UniqueFd& model, int directory, const std::string& name, std::string_view content) {
  UniqueFd file{openat(directory, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)};
  struct stat old {};
  if (!file || fstat(model.get(), &old) != 0) return {};
  while (!content.empty()) {
    const ssize_t written = write(file.get(), content.data(), content.size());
    if (written <= 0) return {};
    content.remove_prefix(static_cast<std::size_t>(written));
  }
  if (fchown(file.get(), old.st_uid, old.st_gid) != 0 || fchmod(file.get(), old.st_mode & ALLPERMS) != 0) return {};
  return file;
}

Result<void> mount_over(const std::string& path, std::string_view content, const std::string& scratch) {
  if (unshare(CLONE_NEWNS) != 0 || mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0)
    return swap_error("make private mounts for the test of", path);
  const auto target = open_without_links(path);
  if (!target) return tl::unexpected{target.error()};
  // In a file system of its own, a rejected key reaches no disk.
  const std::string draft = scratch + '/' + swap_name;
  if (mount("tmpfs", scratch.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "mode=0700") != 0 ||
      !create_like(*target, AT_FDCWD, draft, content) ||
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
  if (!old || !parent) return tl::unexpected{old ? parent.error() : old.error()};
  const UniqueFd directory{openat(parent->get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  unlinkat(directory.get(), swap_name, 0);
  const UniqueFd file = create_like(*old, directory.get(), swap_name, content);
  if (file && copy_attributes(*old, file) && fsync(file.get()) == 0 &&
      renameat(directory.get(), swap_name, directory.get(), parts.filename().c_str()) == 0 &&
      fsync(directory.get()) == 0)
    return {};
  auto error = swap_error("replace", path);
  unlinkat(directory.get(), swap_name, 0);
  return error;
}

Result<void> with_file_swapped(const std::string& path, std::string_view content, const std::string& scratch,
                               const std::function<void()>& work) {
  Result<void> mounted = fail(Errc::busy, "the machine has no thread left for the test");
  std::thread thread = start_thread([&] {
    mounted = mount_over(path, content, scratch);
    if (mounted) work();
  });
  if (thread.joinable()) thread.join();
  return mounted;
}

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// See durable_directory.hpp.
#include "platform/process/durable_directory.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>

#include "core/base/shell_word.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/write_file.hpp"

namespace duet {

namespace {

constexpr std::size_t copied_max = 256 * 1024 * 1024;  ///< duetd's store has a few MiB

std::unexpected<Error> refused(int error, const std::string& path) {
  if (error == ENOENT) return fail(Errc::not_found, path, "there is no such directory");
  if (error == ELOOP || error == EXDEV || error == ENOTDIR) {
    return fail(Errc::not_permitted, path, "it is a symbolic link or not a directory",
                "put a real directory in its place");
  }
  return fail(Errc::storage, path, std::strerror(error));
}

}  // namespace

Result<DurableDirectory> DurableDirectory::open(const std::string& base, const std::string& name) {
  const std::string path = base + '/' + name;
  const UniqueFd top{::open(base.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC)};
  if (!top) return refused(errno, base);
  // For one component this is all that openat2(2) could promise, which systemd keeps from services that must not make
  // set-user-id files (RestrictSUIDSGID).
  if (name.find('/') != std::string::npos) return refused(EXDEV, path);
  UniqueFd fd{openat(top.get(), name.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW)};
  struct stat found {};
  if (!fd || fstat(fd.get(), &found) != 0) return refused(errno, path);
  if ((found.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
    return fail(Errc::not_permitted, path, "users other than the owner can write to it",
                "chmod go-w " + shell_word(path));
  }
  return DurableDirectory{std::move(fd), path};
}

Result<DurableDirectory> DurableDirectory::make(const std::string& base, const std::string& name, mode_t mode) {
  const std::string path = base + '/' + name;
  if (mkdir(path.c_str(), 0700) != 0) {
    if (errno != EEXIST) return refused(errno, path);
    return open(base, name);
  }
  auto made = open(base, name);
  if (made && fchmod(made->fd_.get(), mode) != 0) return refused(errno, path);
  const UniqueFd top{::open(base.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (!top || fsync(top.get()) != 0) return refused(errno, base);
  return made;
}

std::unexpected<Error> DurableDirectory::failed(const char* what, const std::string& name) const {
  const int error = errno;
  return fail(Errc::storage, std::string{"cannot "} + what + ' ' + path_ + '/' + name, std::strerror(error),
              error == ENOSPC || error == EDQUOT ? "free space on that disk, then try again" : "");
}

Result<void> DurableDirectory::sync() const {
  if (fsync(fd_.get()) != 0) return failed("sync", ".");
  return {};
}

Result<void> DurableDirectory::write(const std::string& name, std::string_view content, mode_t mode) const {
  // A directory may give its own group to what is made in it.
  const auto error = write_whole_file(fd_.get(), name, content, {.mode = mode, .owner = {{geteuid(), getegid()}}});
  if (!error) return {};
  errno = error.value();
  return failed("write", name);
}

Result<std::string> DurableDirectory::read(const std::string& name, std::size_t limit) const {
  struct stat found {};
  if (fstatat(fd_.get(), name.c_str(), &found, AT_SYMLINK_NOFOLLOW) != 0) {
    if (errno == ENOENT) return fail(Errc::not_found, path_ + '/' + name, "there is no such file");
    return failed("read", name);
  }
  if (!S_ISREG(found.st_mode)) return fail(Errc::not_permitted, path_ + '/' + name, "it is not a regular file");
  return read_file(fd_.get(), name, limit);
}

bool DurableDirectory::has(const std::string& name) const {
  return faccessat(fd_.get(), name.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

Result<void> DurableDirectory::rename(const std::string& from, const std::string& to) const {
  if (renameat(fd_.get(), from.c_str(), fd_.get(), to.c_str()) != 0) return failed("replace", to);
  return sync();
}

Result<void> DurableDirectory::keep(const std::string& name, const std::string& as) const {
  if (!has(name)) return {};
  if (unlinkat(fd_.get(), as.c_str(), 0) != 0 && errno != ENOENT) return failed("remove", as);
  if (linkat(fd_.get(), name.c_str(), fd_.get(), as.c_str(), 0) != 0) return failed("keep", name);
  return sync();
}

Result<void> DurableDirectory::remove(const std::string& name) const {
  if (unlinkat(fd_.get(), name.c_str(), 0) != 0) {
    if (errno == ENOENT) return {};
    return failed("remove", name);
  }
  return sync();
}

Result<std::vector<std::string>> DurableDirectory::entries() const {
  const int fd = openat(fd_.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const std::unique_ptr<DIR, int (*)(DIR*)> folder{fd < 0 ? nullptr : fdopendir(fd), closedir};
  if (!folder) return failed("read", ".");
  std::vector<std::string> names;
  while (const dirent* entry = readdir(folder.get())) {
    const std::string name = entry->d_name;
    if (name != "." && name != "..") names.push_back(name);
  }
  return names;
}

Result<void> DurableDirectory::copy_away(const DurableDirectory& target, const std::string& name) const {
  struct stat found {};
  if (fstatat(fd_.get(), name.c_str(), &found, AT_SYMLINK_NOFOLLOW) != 0) return failed("read", name);
  if (!S_ISREG(found.st_mode)) return {};  // lost+found
  const auto content = DUET_TRY(read(name, copied_max));
  DUET_TRY(target.write(name, content, 0600));
  return remove(name);
}

Result<void> DurableDirectory::move_all(const DurableDirectory& target) const {
  const auto names = DUET_TRY(entries());
  for (const std::string& name : names) {
    if (renameat(fd_.get(), name.c_str(), target.fd_.get(), name.c_str()) == 0) continue;
    if (errno != EXDEV) return failed("move away", name);
    DUET_TRY(copy_away(target, name));
  }
  // First where they are now: lost between the two they could not be found again.
  DUET_TRY(target.sync());
  return sync();
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See write_file.hpp.
#include "platform/process/write_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "platform/loop/unique_fd.hpp"

namespace duet {

namespace {

std::error_code errno_as_code() {
  return {errno, std::generic_category()};
}

/// Calls fchown(2) only for a change, because the filter of a service without rights forbids the call itself.
bool give_to(int file, const std::pair<uid_t, gid_t>& owner) {
  struct stat made {};
  return fstat(file, &made) == 0 &&
         (std::pair{made.st_uid, made.st_gid} == owner || fchown(file, owner.first, owner.second) == 0);
}

std::error_code sync_name(int directory, const std::string& path) {
  const std::string parent = path.substr(0, path.rfind('/') + 1) + '.';
  const UniqueFd folder{openat(directory, parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  // A user may write to a directory that the user cannot read, and some network file systems sync no directory.
  const bool done = folder ? fsync(folder.get()) == 0 || errno == EINVAL : errno == EACCES;
  return done ? std::error_code{} : errno_as_code();
}

}  // namespace

bool write_fully(int descriptor, std::string_view content) {
  while (!content.empty()) {
    const ssize_t written = write(descriptor, content.data(), content.size());
    if (written < 0 && errno == EINTR) continue;
    if (written == 0) errno = ENOSPC;
    if (written <= 0) return false;
    content.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

std::error_code write_whole_file(int directory, const std::string& path, std::string_view content,
                                 const FileWrite& how) {
  const std::string draft = how.draft.empty() ? path + ".new" : how.draft;
  unlinkat(directory, draft.c_str(), 0);  // of a process that was killed
  UniqueFd file{openat(directory, draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)};
  if (!file) return errno_as_code();
  const unsigned flags = how.overwrite ? 0U : static_cast<unsigned>(RENAME_NOREPLACE);
  const bool done = write_fully(file.get(), content) && (!how.owner || give_to(file.get(), *how.owner)) &&
                    (!how.mode || fchmod(file.get(), *how.mode) == 0) && (!how.finish || how.finish(file.get())) &&
                    (!how.durable || fsync(file.get()) == 0) &&
                    renameat2(directory, draft.c_str(), directory, path.c_str(), flags) == 0;
  if (!done) {
    const std::error_code error = errno_as_code();
    unlinkat(directory, draft.c_str(), 0);
    return error;
  }
  file.reset();
  return how.durable ? sync_name(directory, path) : std::error_code{};
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Key, configuration, pid file.
#include "daemon/virtd/files.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "core/base/shell_word.hpp"
#include "platform/keyfile/key_file.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/write_file.hpp"

namespace duet::virtd {

namespace {

Error last_error(const std::string& what) {
  return Error{errno == ENOENT ? Errc::not_found : Errc::storage, what, std::strerror(errno)};
}

}  // namespace

Result<fencehost::ConfNode> read_conf_file(const std::string& path) {
  const auto text = read_file(path, fencehost::conf_size_max);
  if (!text) {
    Error error = text.error();
    error.fix = "run 'duet-virtd setup' to create it";
    return std::unexpected{std::move(error)};
  }
  auto root = fencehost::parse_conf(*text);
  if (!root) {
    Error error = root.error();
    error.what = path + ": " + error.what;
    return std::unexpected{std::move(error)};
  }
  return root;
}

Result<xvm::Secret> read_key_file(const std::string& path, std::vector<std::string>& warnings) {
  auto key = duet::read_key_file(path);
  if (!key) {
    Error error = key.error();
    error.fix =
        "make one with: dd if=/dev/urandom of=" + shell_word(path) + " bs=4096 count=1; chmod 0600 " + shell_word(path);
    return std::unexpected{std::move(error)};
  }
  if (key->owner != geteuid() && key->owner != 0) {
    return fail(Errc::not_permitted, "key file " + path, "it belongs to user " + std::to_string(key->owner),
                "chown root:root " + shell_word(path));
  }
  if ((key->mode & 077) != 0) {
    return fail(Errc::not_permitted, "key file " + path, "users other than the owner can read or write it",
                "chmod 0600 " + shell_word(path) + "; if other users have accounts on this host, generate a new key");
  }
  if (key->secret.size() < xvm::key_bytes_good) {
    warnings.push_back("key file " + path + " has only " + std::to_string(key->secret.size()) +
                       " bytes: 4096 random bytes are usual, and 32 is the safe minimum");
  }
  return std::move(key->secret);
}

Result<void> make_directory(const std::string& path, unsigned mode) {
  if (mkdir(path.c_str(), mode) != 0 && errno != EEXIST) return std::unexpected{last_error(path)};
  struct stat about {};
  if (lstat(path.c_str(), &about) != 0) return std::unexpected{last_error(path)};
  if (!S_ISDIR(about.st_mode) || about.st_uid != geteuid() || (about.st_mode & 022) != 0) {
    return fail(Errc::storage, path, "it must be a directory that this user owns and no other user can write to");
  }
  return {};
}

Result<void> replace_with_backup(const std::string& path, const std::string& content) {
  const std::string fresh = path + ".new";
  const std::string backup = path + ".bak";
  std::optional<Error> refusal;
  const auto verify_and_back_up = [&](int /*draft*/) {
    if (read_file(fresh, fencehost::conf_size_max) != content) {
      refusal = Error{Errc::storage, fresh, "it does not read back as it was written"};
      errno = EIO;
    } else if (access(path.c_str(), F_OK) == 0 &&
               ((unlink(backup.c_str()) != 0 && errno != ENOENT) || link(path.c_str(), backup.c_str()) != 0)) {
      refusal = last_error(backup);
    }
    return !refusal;
  };
  const auto error = write_whole_file(AT_FDCWD, path, content, {.draft = fresh, .finish = verify_and_back_up});
  if (!error) return {};
  errno = error.value();
  return std::unexpected{refusal.value_or(last_error(path))};
}

Result<UniqueFd> write_pid_file(const std::string& path) {
  UniqueFd fd{open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644)};
  if (!fd) return std::unexpected{last_error(path)};
  // The lock, not the number, tells whether it runs: a number may belong to another process by now.
  if (flock(fd.get(), LOCK_EX | LOCK_NB) != 0) {
    return fail(Errc::busy, path, "another duet-virtd is running", "stop it, or give each its own file with -p");
  }
  const std::string text = std::to_string(getpid());
  if (ftruncate(fd.get(), 0) != 0 ||
      pwrite(fd.get(), text.data(), text.size(), 0) != static_cast<ssize_t>(text.size())) {
    return std::unexpected{last_error(path)};
  }
  return fd;
}

}  // namespace duet::virtd

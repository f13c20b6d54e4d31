// SPDX-License-Identifier: Apache-2.0
// Reading of small files, writing of any.
#include "cli/shell/files.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "core/base/escape.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t largest_small_file = 64UL * 1024;

tl::unexpected<Failure> cannot_read(const std::string& path, std::string_view why) {
  return failure({.code = Exit::failed, .what = fmt::format("cannot read '{}': {}", escape_line(path, 200), why)});
}

/// False: errno has the reason.
bool write_all(int fd, std::string_view content) {
  while (!content.empty()) {
    const auto size = ::write(fd, content.data(), content.size());
    if (size < 0 && errno != EINTR) return false;
    if (size > 0) content.remove_prefix(static_cast<std::size_t>(size));
  }
  return true;
}

}  // namespace

Outcome<std::string> read_small_file(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
  if (fd < 0) return cannot_read(path, std::strerror(errno));
  struct stat info {};
  std::string text;
  std::string error;
  if (::fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) error = "it is not a regular file";
  std::array<char, 4096> part{};
  while (error.empty()) {
    const auto size = ::read(fd, part.data(), part.size());
    if (size < 0) error = std::strerror(errno);
    if (size <= 0) break;
    text.append(part.data(), static_cast<std::size_t>(size));
    if (text.size() > largest_small_file) error = fmt::format("it is larger than {} bytes", largest_small_file);
  }
  ::close(fd);
  if (!error.empty()) return cannot_read(path, error);
  return text;
}

bool is_same_file(const std::string& one, const std::string& other) {
  std::error_code missing;
  return std::filesystem::equivalent(one, other, missing);
}

Result<void> write_named_file(const std::string& path, std::string_view content) {
  const auto failed = [&path](int error) {
    return fail(Errc::storage, fmt::format("{}: {}", escape_line(path, 200), std::strerror(error)));
  };
  struct stat there {};
  const bool exists = ::stat(path.c_str(), &there) == 0;
  if (exists && !S_ISREG(there.st_mode)) {
    const UniqueFd device{::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY)};
    if (!device || !write_all(device.get(), content)) return failed(errno);
    return {};
  }
  std::error_code unresolved;
  const std::string target = exists ? std::filesystem::canonical(path, unresolved).string() : path;  // links stay
  if (unresolved) return failed(unresolved.value());
  std::string fresh = target + ".XXXXXX";  // a name that nobody has: whoever made "FILE.new" wants to keep it
  const UniqueFd file{::mkostemp(fresh.data(), O_CLOEXEC)};
  if (!file) return failed(errno);
  const bool done =
      write_all(file.get(), content) && ::fsync(file.get()) == 0 && std::rename(fresh.c_str(), target.c_str()) == 0;
  if (!done) {
    const int error = errno;
    ::unlink(fresh.c_str());
    return failed(error);
  }
  // Makes the new name durable. The file is in place either way, and a directory need not be readable.
  const std::filesystem::path parent = std::filesystem::path{target}.parent_path();
  const UniqueFd directory{::open(parent.empty() ? "." : parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (directory) static_cast<void>(::fsync(directory.get()));
  return {};
}

}  // namespace duet::cli

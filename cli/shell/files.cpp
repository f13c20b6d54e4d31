// SPDX-License-Identifier: Apache-2.0
// Reading of small files, writing of any.
#include "cli/shell/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/write_file.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t largest_small_file = 64UL * 1024;

std::unexpected<Failure> cannot_read(const std::string& path, std::string_view why) {
  return failure({.code = Exit::failed, .what = formatted("cannot read '{}': {}", escape_line(path, 200), why)});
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
    if (text.size() > largest_small_file) error = formatted("it is larger than {} bytes", largest_small_file);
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
    return fail(Errc::storage, formatted("{}: {}", escape_line(path, 200), std::strerror(error)));
  };
  struct stat there {};
  const bool exists = ::stat(path.c_str(), &there) == 0;
  if (exists && !S_ISREG(there.st_mode)) {
    const UniqueFd device{::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY)};
    if (!device || !write_fully(device.get(), content)) return failed(errno);
    return {};
  }
  std::error_code unresolved;
  const std::string target = exists ? std::filesystem::canonical(path, unresolved).string() : path;  // links stay
  if (unresolved) return failed(unresolved.value());
  // A name that nobody has: whoever made "FILE.new" wants to keep it.
  const FileWrite how{.mode = std::nullopt, .draft = formatted("{}.new-{}", target, ::getpid())};
  if (const auto error = write_whole_file(AT_FDCWD, target, content, how)) return failed(error.value());
  return {};
}

}  // namespace duet::cli

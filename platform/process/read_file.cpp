// SPDX-License-Identifier: Apache-2.0
// See read_file.hpp.
#include "platform/process/read_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "platform/loop/unique_fd.hpp"
#include "platform/process/write_file.hpp"

namespace duet {

Result<std::string> read_file(int directory, const std::string& path, std::size_t limit) {
  const UniqueFd fd{openat(directory, path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY)};
  if (!fd) return fail(errno == ENOENT ? Errc::not_found : Errc::backend, path + ": " + std::strerror(errno));
  std::string content;
  while (true) {
    const std::size_t at = content.size();
    if (at > limit) return fail(Errc::limit, path + " is longer than " + std::to_string(limit) + " bytes");
    content.resize(at + 4096);
    const ssize_t got = read(fd.get(), content.data() + at, 4096);
    if (got < 0 && errno != EINTR) return fail(Errc::backend, path + ": " + std::strerror(errno));
    content.resize(at + static_cast<std::size_t>(got > 0 ? got : 0));
    if (got == 0) return content;
  }
}

Result<std::string> read_file(const std::string& path, std::size_t limit) {
  return read_file(AT_FDCWD, path, limit);
}

Result<void> replace_file(int directory, const std::string& path, std::string_view content, unsigned mode) {
  if (const auto error = write_whole_file(directory, path, content, {.mode = mode, .durable = false}))
    return fail(Errc::storage, "write " + path + ": " + error.message());
  return {};
}

}  // namespace duet

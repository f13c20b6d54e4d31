// SPDX-License-Identifier: Apache-2.0
// See private_log.hpp. The file is opened for each line, so an administrator may delete it at any time.
#include "platform/log/private_log.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <ctime>

#include "platform/clock/clock.hpp"

namespace duet::log {

void append_to_private_log(const std::string& path, std::string_view line, std::uintmax_t size_max) {
  struct stat file {};
  if (lstat(path.c_str(), &file) == 0 && static_cast<std::uintmax_t>(file.st_size) >= size_max)
    static_cast<void>(std::rename(path.c_str(), (path + ".1").c_str()));
  const std::time_t now = wall_now().unix_ms / 1000;
  std::tm local{};
  std::array<char, 32> stamp{};
  std::string text{stamp.data(), std::strftime(stamp.data(), stamp.size(), "%FT%T%z ", localtime_r(&now, &local))};
  text.append(line).push_back('\n');
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
  if (descriptor < 0) return;
  [[maybe_unused]] const ssize_t written = ::write(descriptor, text.data(), text.size());
  ::close(descriptor);
}

}  // namespace duet::log

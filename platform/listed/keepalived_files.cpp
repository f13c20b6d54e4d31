// SPDX-License-Identifier: Apache-2.0
// See keepalived_files.hpp.
#include "platform/listed/keepalived_files.hpp"

#include <glob.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <span>

#include "core/base/format.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

Result<std::vector<keepalived::File>> find_keepalived_files(const std::string& pattern) {
  // The work of glob(3) grows exponentially with the braces.
  constexpr int most_alternatives = 20;
  if (std::ranges::count(pattern, ',') > most_alternatives) {
    return fail(Errc::limit, formatted("a pattern has more than {} commas", most_alternatives));
  }
  glob_t found{};
  const std::unique_ptr<glob_t, decltype(&globfree)> owner{&found, globfree};
  const auto is_fatal = [](const char*, int error) { return error == ENOENT || error == ENOTDIR ? 0 : 1; };
  if (const int code = glob(pattern.c_str(), GLOB_BRACE, is_fatal, &found); code != 0 && code != GLOB_NOMATCH) {
    return fail(Errc::backend, "a directory cannot be read");
  }
  if (found.gl_pathc > keepalived::most_files) {
    return fail(Errc::limit, formatted("it includes more than {} files", keepalived::most_files));
  }
  std::vector<keepalived::File> files;
  std::size_t room = keepalived::most_bytes;
  for (const char* path : std::span{found.gl_pathv, found.gl_pathc}) {
    struct stat info {};
    if (stat(path, &info) != 0 || !S_ISREG(info.st_mode)) continue;
    auto text = read_file(path, room);
    if (!text && text.error().code == Errc::limit) {
      return fail(Errc::limit, formatted("the files have more than {} MiB", keepalived::most_bytes >> 20U));
    }
    files.push_back({path, DUET_TRY(std::move(text)), {}, (info.st_mode & (S_IXUSR | S_IXGRP | S_IXOTH)) != 0});
    room -= files.back().text.size();
  }
  return files;
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Writes a file so that it appears whole or not at all: a draft is written beside it, and then takes its name.
#pragma once

#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace duet {

struct FileWrite {
  std::optional<mode_t> mode = 0600;  ///< absent: 0600 where the file system has modes. The draft always begins so
  std::optional<std::pair<uid_t, gid_t>> owner = {};
  bool durable = true;     ///< content and name are on the disk at the return
  bool overwrite = true;   ///< false: EEXIST if the file exists, or appears meanwhile
  std::string draft = {};  ///< its path; empty: that of the file with ".new". What has that path is removed
  /// Gets the descriptor of the written draft. False, with errno set, leaves the old file in place.
  std::function<bool(int)> finish = {};
};

/// Paths are relative to `directory`, a descriptor or AT_FDCWD. A link at `path` is replaced, not followed. Returns
/// errno, or nothing after a success. No draft remains.
[[nodiscard]] std::error_code write_whole_file(int directory, const std::string& path, std::string_view content,
                                               const FileWrite& how);

/// Repeats write(2) until all is written. False: errno has the reason.
[[nodiscard]] bool write_fully(int descriptor, std::string_view content);

}  // namespace duet

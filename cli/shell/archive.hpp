// SPDX-License-Identifier: Apache-2.0
// Files as one tar archive, made in memory: nothing of them lies on the disk meanwhile.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace duet::cli {

struct ArchiveFile {
  std::string name;  ///< with its folder, at most 99 bytes
  std::string content;
};

/// In the ustar format of POSIX, readable by their owner only.
[[nodiscard]] std::string tar_archive(const std::vector<ArchiveFile>& files, std::int64_t unix_ms);

/// The files of such an archive, without their folders. It may come from another machine, so only short names of
/// letters, digits, dots and dashes are taken.
[[nodiscard]] std::vector<ArchiveFile> plain_files_in(const std::string& archive);

}  // namespace duet::cli

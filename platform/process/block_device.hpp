// SPDX-License-Identifier: Apache-2.0
// Reading the ends of a disk past the page cache, which another machine's writes do not reach. Blocks as long as the
// disk does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "core/base/result.hpp"

namespace duet {

struct DiskEnds {
  std::uint64_t size = 0;
  std::string front;
  std::string back;
};

/// Reads at most `length` bytes, a multiple of 4096, from each end. With `exclusive`, a disk that is mounted or claimed
/// on this machine gives busy. Other errors: not_found, invalid_argument (no block device), not_permitted, storage.
[[nodiscard]] Result<DiskEnds> read_disk_ends(const std::string& path, std::size_t length, bool exclusive = false);

/// Whether the kernel refuses writes to the disk. The check does not touch the disk, and so never blocks.
[[nodiscard]] bool is_read_only_disk(const std::string& path);

}  // namespace duet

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

/// At most `length` bytes, a multiple of 4096, of each end. `exclusive`: error busy if it is mounted or otherwise
/// claimed on this machine. Other errors: not_found, invalid_argument (no block device), not_permitted, storage.
[[nodiscard]] Result<DiskEnds> read_disk_ends(const std::string& path, std::size_t length, bool exclusive = false);

/// Whether the kernel refuses writes to it. This does not touch the disk, and so never blocks.
[[nodiscard]] bool is_read_only_disk(const std::string& path);

}  // namespace duet

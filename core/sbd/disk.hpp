// SPDX-License-Identifier: Apache-2.0
// What sbd keeps on a disk: a header with its timeouts, and for each node a slot with one message.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet::sbd {

/// sbd allocates slots from the front. This many bytes hold 15 slots with the largest sectors; a pair needs two.
inline constexpr std::size_t disk_front = 128UL * 1024;
/// Seconds after which sbd gives up a read, unless it is started with -I.
inline constexpr std::uint32_t default_io_s = 3;

enum class Message : std::uint8_t { clear, test, reset, off, exit, crashdump, unknown };

struct Slot {
  std::string name;  ///< empty: unused
  Message message = Message::clear;

  [[nodiscard]] bool ends_node() const {
    return message == Message::reset || message == Message::off || message == Message::crashdump;
  }
};

struct DiskContent {
  std::string uuid;
  std::uint32_t watchdog_s = 0;
  std::uint32_t loop_s = 0;
  std::uint32_t msgwait_s = 0;
  std::vector<Slot> slots = {};

  /// Null if no slot has that name. sbd compares names case-insensitively.
  [[nodiscard]] const Slot* slot_of(std::string_view name) const;
};

[[nodiscard]] bool has_header(std::string_view bytes);
/// Parses the first bytes of a disk. Error: malformed, with a text that is worded to follow the disk's path.
[[nodiscard]] Result<DiskContent> parse_disk(std::string_view bytes);

/// Seconds from a message to the reset of a node that can no longer read it: sbd trusts its last read for one loop and
/// one I/O timeout, and only then stops feeding the watchdog.
[[nodiscard]] constexpr std::uint32_t longest_reset(std::uint32_t watchdog_s, std::uint32_t loop_s,
                                                    std::uint32_t io_s = default_io_s) {
  return watchdog_s + loop_s + io_s;
}

/// The number of disks that a message must reach.
[[nodiscard]] constexpr std::size_t write_quorum(std::size_t disks) {
  return disks / 2 + 1;
}
/// A node that can read fewer disks than this resets itself.
[[nodiscard]] constexpr std::size_t read_quorum(std::size_t disks) {
  return disks > 2 ? write_quorum(disks) : 1;
}

}  // namespace duet::sbd

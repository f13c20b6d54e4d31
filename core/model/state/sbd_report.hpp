// SPDX-License-Identifier: Apache-2.0
// What a node knows about its sbd daemon. The report is sent with the node's fitness; core/sbd evaluates it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace duet {

inline constexpr std::string_view sbd_agent = "fence_sbd";
inline constexpr const char* sbd_unit = "sbd.service";

struct SbdDisk {
  std::string path;
  std::string fault = {};  ///< why sbd does not read the disk now; worded to follow the path
  // The values last read while this daemon watched the disk. They outlast a fault; empty if it was never watched.
  std::string uuid = {};
  std::string slot = {};  ///< the name of the slot in which the daemon looks for messages
  std::uint32_t watchdog_s = 0;
  std::uint32_t msgwait_s = 0;
  friend bool operator==(const SbdDisk&, const SbdDisk&) = default;
};

struct SbdReport {
  static constexpr std::size_t disks_max = 3;  ///< sbd's own limit
  static constexpr std::size_t text_length = 200;

  bool running = false;
  std::string fault = {};     ///< why the running daemon might not reset its node
  std::string watchdog = {};  ///< the watchdog device that sbd has open
  std::uint32_t reset_s = 0;  ///< see sbd::longest_reset()
  std::vector<SbdDisk> disks = {};
  friend bool operator==(const SbdReport&, const SbdReport&) = default;
};

}  // namespace duet

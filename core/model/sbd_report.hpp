// SPDX-License-Identifier: Apache-2.0
// What a node knows about its sbd daemon. It travels with the node's fitness; core/sbd judges it.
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
  std::string fault = {};  ///< why sbd does not read it now; fits behind the path
  // As last read while this daemon watched the disk, so they outlast a fault. Empty if it never did.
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
  std::string watchdog = {};  ///< the device that it has open
  std::uint32_t reset_s = 0;  ///< see sbd::longest_reset()
  std::vector<SbdDisk> disks = {};
  friend bool operator==(const SbdReport&, const SbdReport&) = default;
};

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See margin.hpp.
#include "core/sbd/margin.hpp"

#include <algorithm>

#include "core/sbd/disk.hpp"

namespace duet::sbd {

namespace {

Duration msgwait_with_margin(std::uint32_t reset_s, std::uint32_t watchdog_s) {
  return reset_s * 1s + watchdog_s * 1s + 1s;
}

}  // namespace

std::uint32_t default_msgwait(std::uint32_t watchdog_s, std::uint32_t loop_s) {
  return static_cast<std::uint32_t>(msgwait_with_margin(longest_reset(watchdog_s, loop_s), watchdog_s) / 1s);
}

Duration missing_margin(const SbdReport& report) {
  Duration missing{0};
  for (const SbdDisk& disk : report.disks) {
    if (disk.uuid.empty()) continue;
    missing = std::max(missing, msgwait_with_margin(report.reset_s, disk.watchdog_s) - disk.msgwait_s * 1s);
  }
  return missing;
}

}  // namespace duet::sbd

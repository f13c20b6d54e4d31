// SPDX-License-Identifier: Apache-2.0
// See margin.hpp.
#include "core/sbd/margin.hpp"

#include <fmt/core.h>

#include "core/sbd/disk.hpp"

namespace duet::sbd {

std::uint32_t default_msgwait(std::uint32_t watchdog_s, std::uint32_t loop_s) {
  return longest_reset(watchdog_s, loop_s) + watchdog_s + 1;
}

std::string margin_warning(const SbdDisk& disk, std::uint32_t reset_s) {
  const std::uint32_t late_reset_s = reset_s + disk.watchdog_s;
  if (disk.msgwait_s > late_reset_s) return {};
  return fmt::format(
      "sbd's msgwait of {} s should exceed {} s: with a watchdog that resets at its second expiry, such as iTCO, "
      "resources could run twice",
      disk.msgwait_s, late_reset_s);
}

std::string margin_warning(const SbdReport& report) {
  for (const SbdDisk& disk : report.disks) {
    if (disk.uuid.empty()) continue;
    if (std::string text = margin_warning(disk, report.reset_s); !text.empty()) return text;
  }
  return {};
}

}  // namespace duet::sbd

// SPDX-License-Identifier: Apache-2.0
// Disks of sbd, and the report of a healthy daemon.
#pragma once

#include <string>
#include <vector>

#include "core/model/state/sbd_report.hpp"
#include "core/sbd/disk.hpp"

namespace duet::test {

/// The contents of an sbd disk. Every byte of its UUID is `mark`.
inline std::string sbd_disk_bytes(char mark, const std::vector<sbd::Slot>& slots, char watchdog_s = 5,
                                  char msgwait_s = 10) {
  std::string bytes(sbd::disk_front, '\0');
  bytes.replace(0, 10, "SBD_SBD_\x02\xFF");
  bytes[14] = 2;  // sectors of 512 bytes
  bytes[19] = watchdog_s;
  bytes[23] = 2;
  bytes[27] = 1;
  bytes[31] = msgwait_s;
  bytes[32] = 1;
  bytes.replace(33, 16, 16, mark);
  for (std::size_t i = 0; i < slots.size(); ++i) {
    bytes.replace((2 * i + 1) * 512, slots[i].name.size() + 1, "\x01" + slots[i].name);
    bytes[(2 * i + 2) * 512] = static_cast<char>(slots[i].message);
  }
  return bytes;
}

inline SbdReport healthy_sbd(const std::string& slot) {
  return {true,
          "",
          "/dev/watchdog",
          9,
          {{"/dev/a", "", "A", slot, 5, 10}, {"/dev/b", "", "B", slot, 5, 10}, {"/dev/c", "", "C", slot, 5, 10}}};
}

}  // namespace duet::test

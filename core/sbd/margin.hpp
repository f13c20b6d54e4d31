// SPDX-License-Identifier: Apache-2.0
// The margin of msgwait. Some watchdogs, such as iTCO, reset only at their second expiry, and Duet cannot tell which
// kind a node has. A msgwait that covers only the first expiry is sbd's own default, so it is a warning and no flaw.
#pragma once

#include <cstdint>
#include <string>

#include "core/model/sbd_report.hpp"

namespace duet::sbd {

/// Returns sbd's msgwait in seconds: long enough for a watchdog that resets the node only at its second expiry.
[[nodiscard]] std::uint32_t default_msgwait(std::uint32_t watchdog_s, std::uint32_t loop_s);

/// Returns a warning if the disk's msgwait lacks that margin, else "". `reset_s` comes from longest_reset().
[[nodiscard]] std::string margin_warning(const SbdDisk& disk, std::uint32_t reset_s);
/// Returns the warning for the first disk that lacks the margin, among the disks that sbd has read.
[[nodiscard]] std::string margin_warning(const SbdReport& report);

inline constexpr const char* margin_fix =
    "initialise all disks with a longer msgwait-timeout: see 'Changing the disks' in /usr/share/doc/duet/sbd.md";

}  // namespace duet::sbd

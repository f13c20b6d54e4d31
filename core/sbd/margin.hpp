// SPDX-License-Identifier: Apache-2.0
// The margin of msgwait. Some watchdogs, such as iTCO, reset only at their second expiry, and Duet cannot tell which
// kind a node has. A msgwait that covers only the first expiry is sbd's own default, so it is a warning and no flaw.
#pragma once

#include <cstdint>
#include <string>

#include "core/model/sbd_report.hpp"

namespace duet::sbd {

/// The shortest msgwait that outlasts a second expiry of the watchdog.
[[nodiscard]] std::uint32_t default_msgwait(std::uint32_t watchdog_s, std::uint32_t loop_s);

/// Empty if the disk's msgwait has the margin. `reset_s`: see longest_reset().
[[nodiscard]] std::string margin_warning(const SbdDisk& disk, std::uint32_t reset_s);
/// For the first disk that lacks the margin, among those that the daemon has read.
[[nodiscard]] std::string margin_warning(const SbdReport& report);

inline constexpr const char* margin_fix =
    "initialise all disks with a longer msgwait-timeout: see 'Changing the disks' in /usr/share/doc/duet/sbd.md";

}  // namespace duet::sbd

// SPDX-License-Identifier: Apache-2.0
// What `stonith sbd device setup` and `enable` accept, and what they write.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "core/model/config/config.hpp"
#include "core/sbd/disk.hpp"

namespace duet::sbd {

/// Accepts one to three paths below /dev that need no quoting for systemd or fence_sbd. Error: invalid_argument.
[[nodiscard]] Result<void> check_disk_paths(const std::vector<std::string>& paths);

/// Error: invalid_argument unless watchdog_s exceeds loop_s, and msgwait_s exceeds the longest time to a reset.
[[nodiscard]] Result<void> check_timeouts(std::uint32_t watchdog_s, std::uint32_t loop_s, std::uint32_t msgwait_s);

/// Checks the variables and their values against an allowlist. Root reads the file, so this check also keeps
/// duet-admind from passing anything else to sbd. Error: invalid_argument.
[[nodiscard]] Result<void> check_variables(const Attributes& variables);
/// sbd sleeps for SBD_DELAY_START before it forks, so the delay counts against the start timeout of its unit.
/// Error: invalid_argument if systemd would end the start first.
[[nodiscard]] Result<void> check_start_delay(std::string_view value, std::uint32_t msgwait_s, Duration start_timeout);
/// `file` with these variables set; its other lines stay.
[[nodiscard]] std::string with_variables(std::string_view file, const Attributes& variables);

}  // namespace duet::sbd

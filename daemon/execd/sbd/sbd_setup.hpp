// SPDX-License-Identifier: Apache-2.0
// Carries out the part of a ControlSbd request that concerns files and disks.
#pragma once

#include "core/base/result.hpp"
#include "core/message/machine.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

/// Blocks while a disk hangs. Opens no watchdog.
[[nodiscard]] Result<FileState> set_up_sbd(const Settings& settings, const ControlSbd& order);

}  // namespace duet::execd

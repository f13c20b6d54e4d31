// SPDX-License-Identifier: Apache-2.0
// The locks with which a program, such as a package manager, asks logind not to shut the machine down.
#pragma once

#include "core/base/result.hpp"

namespace duet::units {

/// Waits for logind, for a few seconds at most. Error: busy, which names a blocking lock or says that logind is silent.
[[nodiscard]] Result<void> check_shutdown_locks();
/// Has logind reboot the machine. It first gives the holders of delaying locks their time, which systemd itself does
/// not. Returns when logind has taken the request. Error: backend.
[[nodiscard]] Result<void> reboot_through_logind();

}  // namespace duet::units

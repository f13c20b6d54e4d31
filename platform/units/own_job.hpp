// SPDX-License-Identifier: Apache-2.0
// What systemd is about to do with duetd or corosync.
#pragma once

#include <string>

namespace duet::units {

/// Returns whether the service, "duetd" or "corosync", is stopped only to be started again. Returns false if systemd
/// does not answer over D-Bus within 0.3 s.
[[nodiscard]] bool is_being_restarted(const std::string& service);

}  // namespace duet::units

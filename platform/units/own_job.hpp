// SPDX-License-Identifier: Apache-2.0
// What systemd is about to do with duetd or corosync.
#pragma once

#include <string>

namespace duet::units {

/// Whether the service, "duetd" or "corosync", is stopped only to be started again. Asks systemd over D-Bus, 0.3 s at
/// most; no answer is no.
[[nodiscard]] bool is_being_restarted(const std::string& service);

}  // namespace duet::units

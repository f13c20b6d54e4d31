// SPDX-License-Identifier: Apache-2.0
// How long the stop of a systemd unit may take. A stop that times out has its node fenced, whereas systemd ends a slow
// unit by itself. So unless the user has named a stop timeout, duet-execd waits while systemd is stopping the unit.
#pragma once

#include "core/model/config/config.hpp"

namespace duet {

/// The stop timeouts that `resource create` and pcs store if the user names none.
inline constexpr Duration proposed_unit_timeout = 100s;
inline constexpr Duration proposed_script_timeout = 15s;
/// For TimeoutStopSec=infinity, and for a service that keeps asking systemd for more time. A shutdown has 20 min.
inline constexpr Duration unit_stop_cap = 15min;
/// How long a stop goes on after systemd was last seen at work: for SIGKILL to take effect, or for a reload of systemd.
inline constexpr Duration unit_stop_grace = 20s;

/// Whether the configured timeout is only the least that a stop of this resource gets. A configuration does not record
/// who chose a value, so the proposed one counts as not named. The operation defaults name no timeout for stops.
[[nodiscard]] bool stop_follows_unit(const Primitive& primitive);

/// The most that such a stop gets. `own`: the sum of the finite TimeoutStopSec= of the units that stop.
[[nodiscard]] Duration unit_stop_limit(Duration configured, Duration own);

}  // namespace duet

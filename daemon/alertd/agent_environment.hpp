// SPDX-License-Identifier: Apache-2.0
// The environment of an alert agent, as Pacemaker 2.1.5 sets it. No I/O.
#pragma once

#include <cstdint>
#include <string>

#include "daemon/alertd/notification.hpp"

namespace duet::alertd {

/// strftime(3) in local time, and %N for nanoseconds; %06N gives the first six digits.
[[nodiscard]] std::string format_timestamp(const std::string& format, std::int64_t unix_ms);

/// Omits PATH and HOME, which the runner adds. `sequence` counts the agents that this node has run.
[[nodiscard]] Attributes agent_environment(const AlertDestination& to, const Notification& notification,
                                           const Origin& origin, std::uint64_t sequence);

}  // namespace duet::alertd

// SPDX-License-Identifier: Apache-2.0
// The part of the status page that shows history: the last incidents as timelines, and the latest events.
#pragma once

#include "daemon/webd/html.hpp"
#include "daemon/webd/snapshot.hpp"

namespace duet::web {

[[nodiscard]] Html incidents_section(const Snapshot& snapshot);
[[nodiscard]] Html events_section(const Snapshot& snapshot);
/// "2026-11-22 15:04:46" in the node's time zone.
[[nodiscard]] Html time_element(std::int64_t unix_ms);

}  // namespace duet::web

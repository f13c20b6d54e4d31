// SPDX-License-Identifier: Apache-2.0
// The timeline as people and programs read it: one line for each event.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "status/incidents.hpp"

namespace duet::cli {

/// "node", "quorum", ...: as --kind takes it.
[[nodiscard]] std::string_view kind_word(EventKind kind);
inline constexpr std::array event_kinds{EventKind::node, EventKind::quorum, EventKind::fencing, EventKind::resource,
                                        EventKind::configuration};

/// When the event happened. A node that was off learns of an outage or a planned job much later.
[[nodiscard]] std::int64_t time_of_event(const ClusterEvent& event);
/// Moves such events to their time. All others keep their order, even if the clock has been set back.
[[nodiscard]] std::vector<ClusterEvent> in_order_of_time(const std::vector<ClusterEvent>& events);

/// Columns are as wide as the names of the cluster need. `began_ms`: times count from there; 0: the time of day.
[[nodiscard]] std::string event_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms = 0);

/// Schema duet.events/1. The last failover and the steps of the `incidents` are looked for in `all`.
[[nodiscard]] std::string events_json(const std::vector<ClusterEvent>& chosen, const std::vector<Incident>& incidents,
                                      const std::vector<ClusterEvent>& all, const ClusterView& view,
                                      const std::vector<ClusterEvent>& of_peer = {});
/// One event as it stands in there, in one line.
[[nodiscard]] std::string event_json_line(const ClusterEvent& event, const ClusterConfig& config);

}  // namespace duet::cli

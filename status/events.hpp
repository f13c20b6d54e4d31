// SPDX-License-Identifier: Apache-2.0
// The timeline as people and programs read it: one line for each event, and the last fail-over as a whole.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::cli {

/// "node", "quorum", ...: as --kind takes it.
[[nodiscard]] std::string_view kind_word(EventKind kind);
inline constexpr std::array event_kinds{EventKind::node, EventKind::quorum, EventKind::fencing, EventKind::resource,
                                        EventKind::configuration};

/// The last time that a node was fenced, or was to be: what it began with and all that followed from it.
struct FailOver {
  std::vector<ClusterEvent> events;       ///< ascending
  std::int64_t began_ms = 0;              ///< when its first event began, not when it was noticed
  std::optional<std::int64_t> served_ms;  ///< from then until the last resource had started; absent: it has not
  bool idle = true;                       ///< no resource had to do with it
  bool unfenced = false;                  ///< its fencing was requested, and has not succeeded
};
[[nodiscard]] std::optional<FailOver> last_fail_over(const std::vector<ClusterEvent>& events);

/// "server1 was fenced after 3.395s (unreachable); hagroup started on server4 after 3.500s"
[[nodiscard]] std::string fail_over_sentence(const FailOver& story, const ClusterConfig& config);

struct FailOverSummary {
  std::int64_t unix_ms = 0;
  std::string text;  ///< with the time
};
/// Describes a successful fencing of this node, of which only its peer has the events.
[[nodiscard]] std::string own_fencing_sentence(const FenceEvent& fencing, const ClusterView& view);
/// If the last failover was the fencing of this node. It has no events of that, and `story` is then an older failover
/// or its own lost race.
[[nodiscard]] std::optional<FailOverSummary> missed_fail_over(const std::optional<FailOver>& story,
                                                              const ClusterView& view);
/// The last failover, whichever node has recorded it.
[[nodiscard]] std::optional<FailOverSummary> fail_over_summary(const std::vector<ClusterEvent>& events,
                                                               const ClusterView& view);

/// Columns are as wide as the names of the cluster need. `began_ms`: times count from there; 0: the time of day.
[[nodiscard]] std::string event_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms = 0);
[[nodiscard]] std::string fail_over_text(const FailOver& story, const ClusterView& view);

/// Schema duet.events/1. `all`: what the fail-over is looked for in.
[[nodiscard]] std::string events_json(const std::vector<ClusterEvent>& chosen, const std::vector<ClusterEvent>& all,
                                      const ClusterView& view);
/// One event as it stands in there, in one line.
[[nodiscard]] std::string event_json_line(const ClusterEvent& event, const ClusterConfig& config);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// The records of outages (core/model/reports/outage_record.hpp), collected by incident. Everything that tells of a
// failover, a move or a restart reads them here.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::cli {

struct Incident {
  std::int64_t began_ms = 0;
  std::int64_t ended_ms = 0;  ///< or the present, while it lasts
  MoveReason cause;
  std::optional<NodeLoss> loss;
  NodeId author;
  std::vector<OutageRecord> outages;  ///< one for each service, by name
  std::string also_lost = {};         ///< of a split without services, in which each node has missed the other one

  /// A node was lost or fenced, and has not simply returned.
  [[nodiscard]] bool is_failover() const;
  [[nodiscard]] bool is_unfenced() const { return loss && loss->end == NodeLoss::End::pending; }
  [[nodiscard]] bool has_lost(const std::string& node) const { return loss && loss->node == node; }
  [[nodiscard]] bool has(OutageRecord::State state) const;
  /// From its beginning until the last service served again. Empty if one has not, or if none was affected.
  [[nodiscard]] std::optional<std::int64_t> restored_ms() const;
  /// A service may have been down before `began_ms`, so the lengths are lower bounds.
  [[nodiscard]] bool began_unseen() const { return std::ranges::any_of(outages, &OutageRecord::began_unseen); }
  /// "3.512s", or "at least 3.512s"
  [[nodiscard]] std::string length_text(std::int64_t ms) const;
};

/// Newest first, with those that still last.
[[nodiscard]] std::vector<Incident> incidents_in(const std::vector<ClusterEvent>& events, const ClusterView& view);
/// Null if there is none.
[[nodiscard]] const Incident* last_failover(const std::vector<Incident>& incidents);
/// What this node has seen of the incident, ascending. A node that was lost in it has seen nothing reliable.
[[nodiscard]] std::vector<ClusterEvent> steps_of(const Incident& incident, const std::vector<ClusterEvent>& events,
                                                 const ClusterView& view);
/// Likewise among the events of `teller`, even if that node was lost.
[[nodiscard]] std::vector<ClusterEvent> steps_among(const Incident& incident, const std::vector<ClusterEvent>& events,
                                                    const ClusterConfig& config, NodeId teller);

/// The events of one node, or why they could not be had.
struct NodeEvents {
  NodeId node;
  std::vector<ClusterEvent> events = {};
  std::string problem = {};
};
/// The whole incident with the steps of each node, for a ticket.
[[nodiscard]] std::string incident_account(const Incident& incident, const std::vector<NodeEvents>& tellers,
                                           const ClusterView& view);
/// "server1 was fenced after 3.395s (unreachable); hagroup started on server4 after 3.500s"
[[nodiscard]] std::string incident_sentence(const Incident& incident, const ClusterConfig& config);
/// The incident step by step, and what else a reader of `duet events` must not miss. `incidents` is not empty.
[[nodiscard]] std::string newest_incident_text(const std::vector<Incident>& incidents,
                                               const std::vector<ClusterEvent>& events, const ClusterView& view);
/// One entry of `duet events --incidents`.
[[nodiscard]] std::string incident_entry(const Incident& incident);
/// The sections "Last Incident" and "Last Failover" of the status, for the last day.
[[nodiscard]] std::string incident_sections(const std::vector<ClusterEvent>& events, const ClusterView& view);

}  // namespace duet::cli

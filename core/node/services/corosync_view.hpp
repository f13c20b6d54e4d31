// SPDX-License-Identifier: Apache-2.0
// CorosyncView: what corosync has reported. The group (CPG) lists the running daemons and the quorum service lists the
// machines. They use separate connections, so either may report a change first.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "core/node/services/events.hpp"

namespace duet::node {

class CorosyncView {
 public:
  void opened(const Transport& transport);
  /// Forgets the quorum. The group is kept until leave_group(), because a node in solo continues with it.
  void closed();
  void set_detection_time(Duration time) { transport_.gives_up_after = time; }
  [[nodiscard]] bool is_open() const { return open_; }
  [[nodiscard]] const Transport& transport() const { return transport_; }

  /// Call before handling the departures of a new view; call set_group() afterwards.
  void enter_ring(std::uint64_t ring) { ring_ = ring; }
  void set_group(std::set<NodeId> members, Instant now);
  void leave_group() { group_.clear(); }
  [[nodiscard]] const std::set<NodeId>& group() const { return group_; }
  [[nodiscard]] bool in_group(NodeId node) const { return group_.contains(node); }
  [[nodiscard]] std::uint64_t ring() const { return ring_; }
  [[nodiscard]] Instant group_changed_at() const { return group_changed_at_; }

  void set_quorum(const QuorumChanged& quorum, Instant now);
  /// The group has reported that the machine is lost, or that it is back.
  void machine_left_group(NodeId node);
  void peer_is_in_group() { quorum_lags_ = false; }
  /// If the node is quorate, resets quorate_since() to `now`.
  void restart_quorum_time(Instant now);
  [[nodiscard]] bool is_quorate() const { return quorate_since_.has_value(); }
  [[nodiscard]] std::optional<Instant> quorate_since() const { return quorate_since_; }
  /// Returns the time at which the quorum device voted for this node; empty without quorum. Before the vote, corosync
  /// either reports no quorum or delays its quorum report.
  [[nodiscard]] std::optional<Instant> voted_at() const;
  [[nodiscard]] bool waits_for_all() const { return waits_for_all_; }
  [[nodiscard]] bool knows_machines() const { return !machines_.empty() && !quorum_lags_; }
  [[nodiscard]] bool has_machine(NodeId node) const { return machines_.contains(node); }
  /// Whether the group or the quorum service lists the node.
  [[nodiscard]] bool sees(NodeId node) const { return in_group(node) || has_machine(node); }
  /// If a node is alone in a ring that the quorum service has not reported, the peer may have been missing for long.
  [[nodiscard]] bool ring_is_confirmed() const { return group_.size() > 1 || quorum_ring_ >= ring_; }
  /// Whether a running corosync reports quorum, and both connections agree on the members.
  [[nodiscard]] bool may_decide() const { return is_quorate() && open_ && !quorum_lags_; }

 private:
  bool open_ = false;  ///< this process is connected to corosync
  Transport transport_;
  std::set<NodeId> group_;  ///< without blocked nodes; contains this node once it has joined the group
  std::uint64_t ring_ = 0;  ///< the ring of the last group view
  Instant group_changed_at_;
  std::set<NodeId> machines_;             ///< empty until the quorum service of this connection has reported
  std::uint64_t quorum_ring_ = 0;         ///< the ring of the last quorum report
  std::optional<Instant> quorate_since_;  ///< set exactly while there is quorum
  bool waits_for_all_ = false;            ///< corosync withholds quorum until it has seen both nodes
  bool quorum_lags_ = false;              ///< the group has reported a lost machine that `machines_` still contains
  Instant caught_up_at_;                  ///< when a quorum report last cleared `quorum_lags_`
};

}  // namespace duet::node

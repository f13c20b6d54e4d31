// SPDX-License-Identifier: Apache-2.0
// PeerLoss: one loss or fencing of the peer, from the first sign of it to its end, as the events tell it.
#pragma once

#include <optional>
#include <string>

#include "core/message/ipc.hpp"
#include "core/model/reports/outage_record.hpp"

namespace duet::node {

struct PeerLoss {
  Instant noticed;
  NodeLoss record;
  std::optional<Instant> silent_since = {};  ///< empty: its machine answers, so its services may still serve
  std::optional<Instant> heard_again = {};
  std::optional<Instant> power_off_sent = {};

  /// A node that was missed has been lost, however that ends.
  [[nodiscard]] MoveCause cause() const {
    return record.end == NodeLoss::End::rebooted && !silent_since ? MoveCause::reboot : MoveCause::fencing;
  }
  [[nodiscard]] bool is_ended_by_hand() const {
    return record.end == NodeLoss::End::confirmed || record.cause == CauseKind::administrator;
  }
  /// Whether a failure of a resource has demanded the fencing.
  [[nodiscard]] bool follows_failure() const {
    return record.cause == CauseKind::stop_failed || record.cause == CauseKind::resource_rule;
  }
};

/// The clause of a cause that says how the node has ended.
[[nodiscard]] CauseFact end_of(const NodeLoss& loss, CauseFact::Kind kind = CauseFact::Kind::node_end);

/// Begins, updates or ends `loss` with an event about the peer `name` that has just been recorded. `cause`: that of the
/// last decision to fence.
void follow_peer(std::optional<PeerLoss>& loss, const ClusterEvent& event, const std::string& name, CauseKind cause,
                 Instant now);

}  // namespace duet::node

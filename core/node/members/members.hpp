// SPDX-License-Identifier: Apache-2.0
// MembershipChanges: what follows when corosync reports a new group, a new quorum, or its own end.
#pragma once

#include <set>

#include "core/node/base/trust.hpp"
#include "core/node/members/join.hpp"

namespace duet::node {

class MembershipChanges : public Component {
 public:
  MembershipChanges(Services& services, MessageFilter& filter, Heartbeat& heartbeat, FenceTurns& turns,
                    RequestTable& requests, EvidenceLog& evidence, ShutdownProtocol& shutdown, JoinProtocol& join)
      : Component{services},
        executor_{services.executor},
        filter_{filter},
        heartbeat_{heartbeat},
        turns_{turns},
        requests_{requests},
        evidence_{evidence},
        shutdown_{shutdown},
        join_{join} {}

  /// `view` has no blocked members.
  void change_group(StateWriter& writer, const ViewChanged& view);
  void change_quorum(const QuorumChanged& quorum);
  void stream_closed(StateWriter& writer);

  /// This node cannot read the peer's messages.
  void block(StateWriter& writer, NodeId sender, const std::string& why);
  /// Passes the hello to the join, and blocks a peer whose version the join refuses.
  void greet(StateWriter& writer, const StreamMessage& message, const Hello& hello);
  /// The peer cannot read this node's messages.
  void blocked_by(StateWriter& writer, NodeId sender, const std::string& why);

  /// A node whose duetd left before its machine did is lost when corosync no longer sees the machine.
  void poll();
  void apply(StateWriter& writer, const NodeLost& lost);

  void on_new_epoch() override { announced_.clear(); }

 private:
  void handle_departures(StateWriter& writer, const ViewChanged& view);
  void node_left(StateWriter& writer, NodeId node, LeaveReason reason);
  [[nodiscard]] StreamPhase phase_in(const ViewChanged& view) const;
  void part_from(StateWriter& writer, NodeId other, MessageFilter::Block block);

  Executor& executor_;
  MessageFilter& filter_;
  Heartbeat& heartbeat_;
  FenceTurns& turns_;
  RequestTable& requests_;
  EvidenceLog& evidence_;
  ShutdownProtocol& shutdown_;
  JoinProtocol& join_;
  std::set<Incarnation> announced_;  ///< incarnations for which NodeLost was sent in the current epoch
};

}  // namespace duet::node

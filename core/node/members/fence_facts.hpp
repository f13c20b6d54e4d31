// SPDX-License-Identifier: Apache-2.0
// FenceFacts: collects from the components what decide_fencing() needs. It has no state and decides nothing.
#pragma once

#include "core/fencing/decision.hpp"
#include "core/node/base/trust.hpp"
#include "core/node/fencing/notices.hpp"
#include "core/node/members/join.hpp"
#include "core/node/members/leave_inquiry.hpp"

namespace duet::node {

class FenceFacts : public Component {
 public:
  FenceFacts(Services& services, const MessageFilter& filter, const TransportGuard& transport, const Planner& planner,
             const Heartbeat& heartbeat, FenceTurns& turns, const ManualFencing& manual, const EvidenceLog& evidence,
             const PowerStateCheck& power, const JoinProtocol& join, const LeaveInquiry& inquiry)
      : Component{services},
        fencer_{services.fencer},
        filter_{filter},
        transport_{transport},
        planner_{planner},
        heartbeat_{heartbeat},
        turns_{turns},
        manual_{manual},
        evidence_{evidence},
        power_{power},
        join_{join},
        inquiry_{inquiry} {}

  /// The current cause for fencing the peer, if any.
  [[nodiscard]] std::optional<FenceRequest> cause();
  /// The rest of startup-fence-wait, if a fencing will follow it.
  [[nodiscard]] std::optional<FencingProgress> startup_wait(Instant at) const;
  /// The fencing inputs, except the race and the causes that other components find. Empty without a peer.
  [[nodiscard]] std::optional<FenceInputs> membership_inputs() const;
  /// Asks for a step at each time at which a cause may arise.
  void wake_for_causes(NodeId target);

 private:
  [[nodiscard]] FenceTarget of_target(NodeId id, const NodeState& node) const;
  [[nodiscard]] FenceObserver of_this_node() const;

  const Fencer& fencer_;
  const MessageFilter& filter_;
  const TransportGuard& transport_;
  const Planner& planner_;
  const Heartbeat& heartbeat_;
  FenceTurns& turns_;
  const ManualFencing& manual_;
  const EvidenceLog& evidence_;
  const PowerStateCheck& power_;
  const JoinProtocol& join_;
  const LeaveInquiry& inquiry_;
};

}  // namespace duet::node

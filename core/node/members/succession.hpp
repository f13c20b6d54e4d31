// SPDX-License-Identifier: Apache-2.0
// Succession: passes what this process knows of the peer to the next duetd of this boot, and takes it from the last
// one. The time between the two is then like a network split during which this node was paused.
#pragma once

#include <optional>
#include <set>

#include "core/message/handover.hpp"
#include "core/node/base/turns.hpp"
#include "core/node/fencing/sbd_guard.hpp"
#include "core/node/fencing/unfencing.hpp"

namespace duet::node {

class Succession : public Component {
 public:
  Succession(Services& services, FenceTurns& turns, const SbdGuard& sbd, const UnfenceController& unfencing)
      : Component{services},
        unfencer_{services.unfencer},
        hardware_{services.peer_hardware},
        turns_{turns},
        sbd_{sbd},
        unfencing_{unfencing} {}

  /// Call when this node's boot id has become known. A handover that the ledger contradicts is ignored.
  void inherit(StateWriter& writer, Handover handover);
  void poll();
  /// What the next duetd may rely on if this one ends now.
  [[nodiscard]] std::optional<Handover> handover();

  void on_config_changed() override { left_alone_.reset(); }

 private:
  [[nodiscard]] bool may_hand_over(const NodeState& peer) const;
  [[nodiscard]] const std::set<ObjectId>& left_alone(NodeId other);

  const Unfencer& unfencer_;
  PeerHardware& hardware_;
  FenceTurns& turns_;
  const SbdGuard& sbd_;
  const UnfenceController& unfencing_;
  bool has_inherited_ = false;
  bool has_had_quorum_ = false;
  std::optional<std::set<ObjectId>> left_alone_;  ///< caches left_alone() for the current configuration
};

}  // namespace duet::node

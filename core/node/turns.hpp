// SPDX-License-Identifier: Apache-2.0
// FenceTurns: remembers what decides this node's slot in a fencing race: who was favoured, and when the peer was lost.
// core/fencing/schedule.hpp computes the wait from it.
#pragma once

#include <optional>

#include "core/fencing/race.hpp"
#include "core/message/handover.hpp"
#include "core/node/heartbeat.hpp"

namespace duet::node {

class FenceTurns : public Component {
 public:
  FenceTurns(Services& services, Planner& planner, const Heartbeat& heartbeat)
      : Component{services}, planner_{planner}, heartbeat_{heartbeat} {}

  /// Call it before a loss makes the last common state unknown.
  void remember_favoured();
  /// For a joiner: the donor may have continued beyond the common state that this node knew.
  void forget_favoured() { favoured_.reset(); }
  /// Holds until both have joined again, because the next boot of a peer that is down knows no common state.
  void claim_first_slot() {
    favoured_ = true;
    peer_was_favoured_ = false;
  }

  /// `witnessed`: corosync reports the loss as it happens, as far as this process can know.
  void machine_lost(bool witnessed);
  void machine_seen();
  void peer_ticked();
  void on_pause() override { was_paused_ = was_paused_ || !loss_; }

  [[nodiscard]] FenceRace race_against(NodeId other);

  [[nodiscard]] Handover::Turn handover() const;
  void inherit(const Handover::Turn& turn);

 private:
  Planner& planner_;
  const Heartbeat& heartbeat_;
  std::optional<bool> favoured_;    ///< see FenceRace::favoured
  std::optional<PeerLoss> loss_;    ///< from the loss of the peer's machine until its next tick
  bool seen_since_loss_ = false;    ///< corosync has seen the machine after `loss_`
  bool peer_was_favoured_ = false;  ///< in the last common state, agreed or not
  bool was_paused_ = false;         ///< see FenceRace::was_paused
  bool ring_stalled_ = false;  ///< for one node while the other ran; holds through new rings, until both agree again
};

}  // namespace duet::node

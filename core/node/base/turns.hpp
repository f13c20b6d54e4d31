// SPDX-License-Identifier: Apache-2.0
// FenceTurns: records what decides this node's slot in a fencing race: the preferred survivor and the time of the loss.
// core/fencing/schedule.hpp computes the wait from it.
#pragma once

#include <optional>

#include "core/fencing/race.hpp"
#include "core/message/handover.hpp"
#include "core/node/base/heartbeat.hpp"

namespace duet::node {

class FenceTurns : public Component {
 public:
  FenceTurns(Services& services, Planner& planner, const Heartbeat& heartbeat, LearntDelay& delay)
      : Component{services}, planner_{planner}, heartbeat_{heartbeat}, delay_{delay} {}

  /// Records the preferred survivor. Call before a loss makes the last common state unknown.
  void remember_favoured();
  /// Call on a joining node: the donor may have advanced beyond the common state that this node knew.
  void forget_favoured() { favoured_.reset(); }
  /// The claim lasts until both nodes have rejoined, because the next boot of a peer that is down has no common state.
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
  LearntDelay& delay_;
  std::optional<bool> favoured_;           ///< see FenceRace::favoured
  std::optional<bool> peer_was_favoured_;  ///< see FenceRace::peer_was_favoured
  std::optional<PeerLoss> loss_;           ///< set from the loss of the peer's machine until its next heartbeat
  bool seen_since_loss_ = false;           ///< corosync has seen the machine after `loss_`
  bool was_paused_ = false;                ///< see FenceRace::was_paused
  bool ring_stalled_ = false;  ///< the ring stalled on one node only; stays set until both nodes agree again
};

}  // namespace duet::node

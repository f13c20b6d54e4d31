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
  void on_pause() override;

  /// See FenceRace::has_promised. The outlet_digest() by which this node asks its host; 0: it has promised nothing.
  [[nodiscard]] std::uint64_t promised_outlet() const { return promised_outlet_; }
  void set_promised_outlet(std::uint64_t outlet) { promised_outlet_ = outlet; }
  /// `own`: the turn is from this node's host, and so counts only for the preferred survivor.
  void got_turn(Instant asked, bool own) { turn_ = {asked, own}; }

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
  bool was_targeted_ = false;              ///< see FenceRace::was_targeted
  std::uint64_t promised_outlet_ = 0;
  std::optional<std::pair<Instant, bool>> turn_;  ///< see got_turn()
  bool ring_stalled_ = false;  ///< the ring stalled on one node only; stays set until both nodes agree again
};

}  // namespace duet::node

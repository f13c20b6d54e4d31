// SPDX-License-Identifier: Apache-2.0
// See turns.hpp.
#include "core/node/base/turns.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"

namespace duet::node {

namespace {

/// From the last message to the loss, beyond corosync's own times: a tick interval, and a loaded machine.
constexpr Duration usual_lateness = 3s;
/// From the last messages of a ring to the view of the next. No detection time is this short.
constexpr Duration stall_just_ended = 500ms;

}  // namespace

/// A cut may fall between the two deliveries of the message that changes who is favoured. A node is sure only if
/// nothing has changed since the newest tick that the peer is known to have. The later of the two nodes' ticks lies in
/// what both know, so if both are sure they agree.
void FenceTurns::remember_favoured() {
  const NodeId favoured = planner_.favoured();
  if (favoured == NodeId{}) return;
  const bool first = favoured == self();
  peer_was_favoured_ = !first;
  ring_stalled_ = ring_stalled_ || heartbeat_.peer_is_stalled();
  was_targeted_ = planner_.is_targeted();
  const bool sure = heartbeat_.is_agreed(favoured) && !(first && was_targeted_);
  favoured_ = sure ? std::optional{first} : std::nullopt;
}

void FenceTurns::machine_lost(bool witnessed) {
  if (loss_ && !seen_since_loss_) return;  // both of corosync's connections report it
  // This node or its corosync may have stood still since the stream fell silent; then the peer has known for a while.
  const Duration usual = view_.transport().gives_up_after;
  const Instant expected = usual == Duration{0} ? now() : std::min(now(), heartbeat_.last_delivery() + usual);
  // The peer may know nothing of a meeting that ended before a tick, and still count from the earlier loss.
  const bool in_time = witnessed && !loss_;
  const Duration delay = delay_.is_unsure() ? limits::fence_delay_default : delay_.value();
  const Duration slack = std::max(usual_lateness, delay / 2);  // the device has the other half
  // Only the node that gets the vote may fence, so waiting for it moves no node into the other's slot.
  const Duration vote = mutant::active("PM27") ? Duration{0} : view_.transport().vote_wait;
  // A corosync that cannot get a message leaves the ring by itself, and first delivers the own ones that waited behind
  // it. The peer notices that a whole timeout later, if at all.
  const auto other = config_.peer();
  const bool was_member = other && view_.in_group(*other) && heartbeat_.is_fresh();
  ring_stalled_ = ring_stalled_ || (was_member && now() - heartbeat_.stalled_until() < stall_just_ended);
  const bool after_timeout = !was_member || now() - heartbeat_.last_delivery() >= usual / 2;
  loss_ = PeerLoss{now(), in_time ? expected + slack + vote : Instant{}, after_timeout};
  seen_since_loss_ = false;
}

void FenceTurns::peer_ticked() {
  loss_.reset();
  was_paused_ = was_paused_ && !heartbeat_.is_fresh();  // the tick may be older than the pause
  if (!ring_stalled_) return;
  const NodeId favoured = planner_.favoured();
  ring_stalled_ = favoured == NodeId{} || !heartbeat_.is_agreed(favoured);
}

void FenceTurns::on_pause() {
  was_paused_ = was_paused_ || !loss_;
  if (!mutant::active("TN7")) turn_.reset();  // the clock may have stood still, too
}

void FenceTurns::machine_seen() {
  seen_since_loss_ = true;
}

Handover::Turn FenceTurns::handover() const {
  const PeerLoss loss = loss_.value_or(PeerLoss{});
  return {.favoured = favoured_,
          .peer_was_favoured = peer_was_favoured_,
          .ring_stalled = ring_stalled_,
          .lost_at = loss_ ? std::optional{loss.reported} : std::nullopt,
          .in_time_until = loss.in_time_until,
          .after_timeout = loss.after_timeout,
          .seen_since_loss = seen_since_loss_,
          .agreed_delay_s = static_cast<std::uint32_t>(delay_.agreed() / 1s),
          .promised_outlet = promised_outlet_};
}

void FenceTurns::inherit(const Handover::Turn& turn) {
  delay_.inherit(turn.agreed_delay_s * 1s);
  favoured_ = turn.favoured;
  if (!mutant::active("TN8")) promised_outlet_ = turn.promised_outlet;
  peer_was_favoured_ = turn.peer_was_favoured;
  ring_stalled_ = turn.ring_stalled;
  // corosync may have reported to this process already, and that is newer.
  if (loss_ || !turn.lost_at) return;
  loss_ = PeerLoss{*turn.lost_at, turn.in_time_until, turn.after_timeout};
  seen_since_loss_ = seen_since_loss_ || turn.seen_since_loss;
}

FenceRace FenceTurns::race_against(NodeId other) {
  // Without the vote of its quorum device a node may not fence, so its slots count from that vote.
  auto loss = loss_;
  if (const auto voted = view_.voted_at();
      loss && voted && view_.transport().vote_wait > Duration{0} && *voted <= loss->in_time_until) {
    loss->reported = std::max(loss->reported, *voted);
  }
  return {.has_lower_id = self() < other,
          .favoured = favoured_,
          .loss = loss,
          .delay = delay_.value(),
          .delay_is_configured = config_.options().priority_fencing_delay.has_value(),
          .delay_is_unsure = delay_.is_unsure(),
          .devices = planner_.device_delays(),
          .yields = ring_stalled_ && peer_was_favoured_.value_or(false),
          .leaves = step_.is_shutting_down(),
          .peer_was_favoured = peer_was_favoured_,
          .was_paused = was_paused_,
          .was_targeted = was_targeted_,
          .has_promised = promised_outlet_ != 0,
          .turn = turn_ && favoured_ == turn_->second ? std::optional{turn_->first} : std::nullopt};
}

}  // namespace duet::node

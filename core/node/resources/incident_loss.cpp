// SPDX-License-Identifier: Apache-2.0
// The part of IncidentLog that follows the loss of the peer, and ties the outages of its services to that loss.
#include <algorithm>

#include "core/model/config/members.hpp"
#include "core/node/resources/incident_log.hpp"
#include "core/node/resources/move_reason.hpp"

namespace duet::node {

namespace {

/// A node that was paused notices the pause and the loss of its peer at about the same time.
constexpr Duration pause_explains = 2s;

}  // namespace

void IncidentLog::read_events() {
  const auto peer = config_.peer();
  if (!peer) return;
  const BootId& boot = state_.node(*peer).incarnation.boot;
  if (boot != peer_boot_ && std::exchange(peer_boot_, boot) != BootId{}) {
    const auto served_there = [&](const auto& item) {
      return item.second.node == peer && !item.second.open && !item.second.served.empty();
    };
    if (!loss_ && std::ranges::any_of(tracks_, served_there)) loss_ = PeerLoss{now(), {name_of(*peer)}};
    if (loss_) loss_->record.end = NodeLoss::End::rebooted;
    for (auto& [service, track] : tracks_) track.takeover.reset();
    follow_loss(*peer);
  }
  if (const auto lost = view_.is_open() && !loss_ ? peer_.take_inherited_loss() : std::nullopt)
    loss_ = PeerLoss{*lost, {name_of(*peer)}, *lost - view_.transport().gives_up_after};
  // Neither a probe that finds nothing nor a repeated failure of the fencing makes an event.
  if (!knows_places_ || (loss_ && loss_->record.failed_fencings < events_.failed_fencings(*peer))) follow_loss(*peer);
  for (const ClusterEvent& event : events_.after(last_event_)) {
    last_event_ = event.number;
    // A node that boots has its peer confirm that it has left in good order. That is no loss.
    const std::optional<Evidence>& evidence = state_.node(*peer).evidence;
    const bool has_left = !loss_ && evidence && evidence->kind == EvidenceKind::clean_leave && event.facts &&
                          event.facts->action == EventAction::down;
    if (event.node == peer && !has_left) follow_peer(loss_, event, name_of(*peer), events_.fencing_cause(), now());
    // A false report of a power-off is taken back without any change of the membership.
    const bool is_back = event.step == EventStep::joined || (event.facts && event.facts->action == EventAction::fence &&
                                                             event.facts->result == EventResult::cancelled);
    if (loss_ && is_back && has_peer()) loss_->record.end = NodeLoss::End::returned;
    follow_loss(*peer);
    if (is_failure(event)) follow_failure(event);
  }
}

void IncidentLog::follow_loss(NodeId peer) {
  if (!loss_) return;
  NodeLoss& loss = loss_->record;
  loss.failed_fencings = std::max(loss.failed_fencings, events_.failed_fencings(peer));
  const bool is_down = loss.end != NodeLoss::End::pending && loss.end != NodeLoss::End::returned;
  for (auto& [service, track] : tracks_) {
    if (!track.open || !may_run_on(service, peer) || (track.node != peer && is_single(services_->at(service))))
      continue;
    track.open->is_of_loss = true;
    if (loss_->follows_failure() && !loss_origin_) loss_origin_ = track.open->origin;
  }
  if (loss_->silent_since || is_down) add_lost_services(peer, is_down);
  if (loss_origin_) {
    loss.noticed_ms = span_ms(loss_origin_->began, loss_->noticed);
    if (loss.end != NodeLoss::End::pending) loss.ended_ms = span_ms(loss_origin_->began, now());
  }
  for (auto& [service, track] : tracks_) {
    if (!track.open || !track.open->is_of_loss || !loss_origin_) continue;
    // An outage that had begun before joins the failover once that is certain, and keeps its own beginning.
    Open& open = *track.open;
    // One that an earlier loss has begun stays with that.
    if (open.origin.began != loss_origin_->began && (!is_down || open.record.loss)) continue;
    open.origin = *loss_origin_;
    open.record.began_ms = open.origin.began_ms;
    open.record.cause = open.origin.cause;
    open.record.loss = loss;
    open.is_migration = false;
  }
  if (loss.end != NodeLoss::End::pending) end_loss();
}

/// Otherwise it has an instance on each node.
bool IncidentLog::is_single(const Members& members) const {
  return members.front().promoted || config_.effective().clone_around(members.front().primitive.id) == nullptr;
}

bool IncidentLog::may_run_on(const ObjectId& service, NodeId node) const {
  const ResourceOnNode* first = state_.find(services_->at(service).front().primitive.id, node);
  return first != nullptr && first->may_run;
}

void IncidentLog::add_lost_services(NodeId peer, bool is_down) {
  // A node that is fenced while it answers serves until the power goes.
  const Instant off = std::max(loss_->power_off_sent.value_or(now()), peer_.last_heard(peer).value_or(Instant{}));
  // A host's notice can come late. The next heartbeat of a member would have come in time.
  if (loss_->silent_since && !loss_origin_ && !peer_.absent_since()) {
    const Instant missed = peer_.last_heard(peer).value_or(now()) + heartbeat_overdue;
    loss_->silent_since = std::min(*loss_->silent_since, missed);
  }
  // A fencing then only ends the wait for the peer.
  const bool has_booted_alone =
      !loss_->silent_since && !knows_places_ && !peer_.last_heard(peer) && state_.node(self()).incarnation.start == 1;
  const Instant since = loss_->silent_since.value_or(has_booted_alone ? *started_ : std::min(off, now()));
  if (!loss_origin_ && has_booted_alone) {
    const CauseFact fact{.kind = CauseFact::Kind::rule, .words = name_of(self()) + " booted without " + name_of(peer)};
    loss_origin_ = origin_at(since, MoveReason::of(MoveCause::reboot, {fact}));
  } else if (!loss_origin_) {
    const NodeLoss& loss = loss_->record;
    const CauseFact fact =
        loss_->silent_since ? CauseFact{.kind = CauseFact::Kind::lost, .node = loss.node} : end_of(loss);
    loss_origin_ = origin_at(since, MoveReason::of(loss_->cause(), {fact}));
  }
  // For the peer's timers, a pause of this node and an unreadable message count as a contact.
  const Instant last_news = std::min(peer_.last_heard(peer).value_or(since), heard_member_.value_or(since));
  for (const auto& [service, members] : *services_) {
    Track& track = tracks_[service];
    // What this process has never seen may have run on the lost node. The events tell that sooner than the probes.
    const ObjectId& first = members.front().primitive.id;
    const bool is_unseen =
        !track.node && !knows_places_ &&
        (is_down ? is_down_everywhere(members)
                 : is_down_on(members, self()) || (is_single(members) && last_places_.of(first) == peer));
    const bool was_there = track.node == peer && (!track.served.empty() || may_run_on(service, peer));
    if (track.open || track.is_resting || (!is_unseen && !was_there)) continue;
    if (serving_node(members, track) == self()) continue;
    track.node = peer;
    begin(service, track, *loss_origin_, since);
    track.open->is_of_loss = true;
    // Nobody has seen the machine go if its duetd had left before, or if this node was without corosync.
    OutageRecord& outage = track.open->record;
    outage.began_unseen = outage.began_unseen || (!loss_->silent_since && !loss_->power_off_sent);
    if (has_booted_alone && loss_->is_ended_by_hand()) outage.waited_ms = span_ms(since, loss_->noticed);
    const Instant heard = std::max(last_news, track.restored);
    if (since - heard > heartbeat_overdue) outage.earlier_ms = span_ms(heard, since);
  }
}

void IncidentLog::end_loss() {
  const PeerLoss loss = *std::exchange(loss_, std::nullopt);
  const std::optional<Origin> origin = std::exchange(loss_origin_, std::nullopt);
  const bool has_returned = loss.record.end == NodeLoss::End::returned;
  const bool was_own_stall =
      has_returned && paused_ && loss.silent_since && *paused_ + pause_explains >= *loss.silent_since;
  bool has_services = false;
  for (auto& [service, track] : tracks_) {
    if (!has_returned && loss.record.end != NodeLoss::End::assumed) track.takeover.reset();
    if (!track.open || !std::exchange(track.open->is_of_loss, false)) continue;
    Open& open = *track.open;
    const bool is_its_own = open.record.loss && origin && open.origin.began == origin->began;
    has_services = has_services || is_its_own;
    if (!has_returned) {
      // A service that was already leaving keeps its reason, and the node's end is added to it.
      const bool was_leaving = open.record.move && open.record.from == loss.record.node;
      open.record.move = was_leaving ? open.record.move->followed_by({end_of(loss.record, CauseFact::Kind::then)})
                                     : MoveReason::of(loss.cause(), {end_of(loss.record)});
      // What has to restart for this service belongs to the same incident.
      open.origin.trigger = events_.trigger_of(services_->at(service).front().primitive.id);
      note(track);  // no other duetd knows of this outage
    } else if (!loss.silent_since || open.since < *loss.silent_since) {
      if (is_its_own) open.record.loss.reset();
    } else {
      open.heard_again = loss.heard_again.value_or(now());
      if (was_own_stall) track.open.reset();
    }
  }
  knows_places_ = knows_places_ || !has_returned;
  if (has_services || !origin || was_own_stall) return;
  book_.write({.began_ms = origin->began_ms,
               .cause = origin->cause,
               .loss = loss.record,
               .from = loss.record.node,
               .down_ms = origin->began_ms,
               .lasted_ms = loss.record.ended_ms,
               .state = OutageRecord::State::served});
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// See incident_log.hpp.
#include "core/node/resources/incident_log.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/lost_carrier.hpp"
#include "core/model/state/move.hpp"
#include "core/node/resources/move_reason.hpp"

namespace duet::node {

namespace {

/// A longer outage gets an interim record, which outlasts a restart of duetd.
constexpr Duration noted_after = 10s;
/// The peer's record comes with its next heartbeat, unless that node has not seen the outage.
constexpr Duration record_wait = 1500ms;
/// A node that was paused notices the pause and the loss of its peer at about the same time.
constexpr Duration pause_explains = 2s;

MoveReason bounded(MoveReason reason) {
  reason.text = escape_line(reason.text, MoveReason::text_length - 3);  // "..." may follow
  return reason;
}

/// The codec refuses a negative or an absurd duration.
std::int64_t span_ms(Instant from, Instant to) {
  return std::clamp<Duration>(to - from, Duration{0}, limits::duration_max) / 1ms;
}

bool is_arrival(const ClusterConfig& config, const ObjectId& resource, Action action) {
  return acquires(action) && (action == Action::promote) == is_promotable(config, resource);
}

bool is_failure(const ClusterEvent& event) {
  return event.facts && is_operation(event.facts->action) && event.facts->result == EventResult::failed;
}

/// How long a resource has certainly been unreachable when its failure is reported.
Duration time_to_notice(const Primitive& primitive, const ClusterEvent& failure) {
  if (failure.facts->status == OpStatus::timed_out) return failure.took_ms * 1ms;
  return checks_carrier(primitive) && failure.facts->detail.ends_with(no_carrier_words) ? carrier_grace : Duration{0};
}

}  // namespace

IncidentLog::IncidentLog(Services& services, Heartbeat& heartbeat) : Component{services}, heartbeat_{heartbeat} {
  for (const ClusterEvent& event : events_.after(0)) {
    last_event_ = event.number;
    recall_place(event);
    if (event.facts && event.facts->move) sequence_ = std::max(sequence_, event.facts->move->sequence);
    if (event.facts && event.facts->outage) sequence_ = std::max(sequence_, event.facts->outage->sequence);
  }
  find_unfinished();
}

void IncidentLog::recall_place(const ClusterEvent& event) {
  if (!event.node) return;
  const auto did = [&](EventAction action) {
    return event.facts && event.facts->action == action && event.facts->result == EventResult::ok;
  };
  // Of a move while this node was off, it has only the peer's record.
  if (event.facts && event.facts->outage && event.facts->outage->state == OutageRecord::State::served) {
    for (const ObjectId& id : primitives_of(config_.effective(), event.subject)) left_running_[id] = *event.node;
  }
  const bool has_role = is_promotable(config_.effective(), event.subject);
  // A probe makes an event only if it finds the resource running.
  if (has_role ? did(EventAction::promote) : step_of(event) == EventStep::started || did(EventAction::probe))
    left_running_[event.subject] = *event.node;
  const bool has_left = step_of(event) == EventStep::stopped || did(EventAction::demote);
  if (has_left && left_on(event.subject) == event.node) left_running_.erase(event.subject);
}

std::optional<NodeId> IncidentLog::left_on(const ObjectId& resource) const {
  const auto found = left_running_.find(resource);
  return found == left_running_.end() ? std::nullopt : std::optional{found->second};
}

std::int64_t IncidentLog::unix_ms(Instant at) const {
  return std::max<std::int64_t>(step_.wall().unix_ms - (now() - at) / 1ms, 0);
}

Instant IncidentLog::instant_of(std::int64_t wall_ms) const {
  return now() - std::clamp<std::int64_t>(step_.wall().unix_ms - wall_ms, 0, limits::duration_max / 1ms) * 1ms;
}

void IncidentLog::poll() {
  if (!services_) {
    services_ = service_table(config_.effective());
    for (auto& [service, track] : tracks_) {
      if (track.open && !services_->contains(service)) finish(track, OutageRecord::State::stopped);
    }
    std::erase_if(tracks_, [this](const auto& track) { return !services_->contains(track.first); });
    std::erase_if(left_running_,
                  [this](const auto& one) { return !services_->contains(outermost(config_.effective(), one.first)); });
  }
  if (heartbeat_.is_stalled()) stall_began_ = heartbeat_.last_delivery();
  read_events();
  follow_services();
  while (!awaited_.empty() && (now() >= awaited_.front().until || !has_peer())) {
    record(std::move(awaited_.front().record));
    awaited_.erase(awaited_.begin());
  }
  if (peer_is_told_ || !has_peer()) return;
  peer_is_told_ = knows_places_ = true;
  for (const OutageRecord* outage : events_.outages()) heartbeat_.report_outage(*outage);
  // The peer may be a new process, which has not seen these outages begin.
  for (auto& [service, track] : tracks_) {
    if (track.open && !track.open->record.began_unseen) note(track, true);
  }
}

// ---- the loss of the peer -------------------------------------------------------------------------------------------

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
    follow_loss(*peer);
  }
  if (const auto lost = view_.is_open() && !loss_ ? peer_.take_inherited_loss() : std::nullopt)
    loss_ = PeerLoss{*lost, {name_of(*peer)}, *lost - view_.transport().gives_up_after};
  if (!knows_places_) follow_loss(*peer);  // the probes tell what does not run here, and make no event
  for (const ClusterEvent& event : events_.after(last_event_)) {
    last_event_ = event.number;
    if (event.node == peer) follow_peer(loss_, event, name_of(*peer), events_.fencing_cause(), now());
    if (loss_ && event.step == EventStep::joined && has_peer()) loss_->record.end = NodeLoss::End::returned;
    follow_loss(*peer);
    // A failed check begins its outage before the monitor reports it.
    const auto track = is_failure(event) ? tracks_.find(outermost(config_.effective(), event.subject)) : tracks_.end();
    if (track != tracks_.end() && track->second.open) track->second.open->origin.trigger = event.number;
  }
}

void IncidentLog::follow_loss(NodeId peer) {
  if (!loss_) return;
  NodeLoss& loss = loss_->record;
  const bool is_down = loss.end != NodeLoss::End::pending && loss.end != NodeLoss::End::returned;
  for (auto& [service, track] : tracks_) {
    if (!track.open || !may_run_on(service, peer) || track.node != peer) continue;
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
    if (!is_down && open.origin.began != loss_origin_->began) continue;
    open.origin = *loss_origin_;
    open.record.began_ms = open.origin.began_ms;
    open.record.cause = open.origin.cause;
    open.record.loss = loss;
    open.is_migration = false;
  }
  if (loss.end != NodeLoss::End::pending) end_loss();
}

bool IncidentLog::do_all_leave() const {
  return std::ranges::all_of(state_.joined(), [this](NodeId node) { return state_.node(node).leaving; });
}

bool IncidentLog::may_run_on(const ObjectId& service, NodeId node) const {
  const ResourceOnNode* first = state_.find(services_->at(service).front().primitive.id, node);
  return first != nullptr && first->may_run;
}

void IncidentLog::add_lost_services(NodeId peer, bool is_down) {
  // A node that is fenced while it answers serves until the power goes.
  const Instant off = std::max(loss_->power_off_sent.value_or(now()), peer_.last_heard(peer).value_or(Instant{}));
  const Instant since = loss_->silent_since.value_or(std::min(off, now()));
  if (!loss_origin_) {
    const NodeLoss& loss = loss_->record;
    const MoveCause cause = loss.end == NodeLoss::End::rebooted ? MoveCause::reboot : MoveCause::fencing;
    loss_origin_ = {since, unix_ms(since), {cause, loss_->silent_since ? loss.node + " was lost" : loss_text(loss)}};
  }
  for (const auto& [service, members] : *services_) {
    Track& track = tracks_[service];
    // What this process has never seen may have run on the lost node. The events tell that sooner than the probes.
    const ObjectId& first = members.front().primitive.id;
    const bool is_single = members.front().promoted || config_.effective().clone_around(first) == nullptr;
    const bool is_unseen =
        !track.node && !knows_places_ &&
        (is_down ? is_down_everywhere(members) : is_down_on(members, self()) || (is_single && left_on(first) == peer));
    const bool was_there = track.node == peer && (!track.served.empty() || may_run_on(service, peer));
    if (track.open || (!is_unseen && !was_there) || serving_node(members, track) == self()) continue;
    track.node = peer;
    begin(service, track, *loss_origin_, since);
    track.open->is_of_loss = true;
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
    if (!track.open || !std::exchange(track.open->is_of_loss, false)) continue;
    Open& open = *track.open;
    has_services = has_services || open.record.loss.has_value();
    if (!has_returned) {
      // A service that was already leaving keeps its reason, and the node's end is added to it.
      const MoveCause cause = loss.record.end == NodeLoss::End::rebooted ? MoveCause::reboot : MoveCause::fencing;
      const bool was_leaving = open.record.move && open.record.from == loss.record.node;
      if (was_leaving) open.record.move->text += "; then " + loss_text(loss.record);
      open.record.move = bounded(was_leaving ? *open.record.move : MoveReason{cause, loss_text(loss.record)});
      note(track);  // no other duetd knows of this outage
    } else if (!loss.silent_since || open.since < *loss.silent_since) {
      open.record.loss.reset();
    } else {
      open.heard_again = loss.heard_again.value_or(now());
      if (was_own_stall) track.open.reset();
    }
  }
  knows_places_ = knows_places_ || !has_returned;
  if (has_services || !origin || was_own_stall) return;
  record({.began_ms = origin->began_ms,
          .cause = origin->cause,
          .loss = loss.record,
          .from = loss.record.node,
          .down_ms = origin->began_ms,
          .lasted_ms = loss.record.ended_ms,
          .state = OutageRecord::State::served});
}

// ---- services -------------------------------------------------------------------------------------------------------

MemberState IncidentLog::state_of(const ServiceMember& member, NodeId node) const {
  const NodeState& known = state_.node(node);
  const bool is_lost = loss_ && loss_->silent_since;
  if (node != self() && (known.membership != Membership::joined || is_lost)) {
    // A node that leaves in maintenance keeps its resources running.
    const ResourceOnNode* on = state_.find(member.primitive.id, node);
    return known.evidence && (on == nullptr || !on->may_run) ? MemberState::down : MemberState::unsure;
  }
  // Beside a peer the shared report counts, so that both nodes end an outage at the same message.
  const Fitness& fitness = has_peer() && !is_lost ? known.fitness : heartbeat_.fitness_of(node);
  return member_state(config_.effective(), state_, member, node, fitness);
}

std::optional<NodeId> IncidentLog::serving_node(const std::vector<ServiceMember>& members, const Track& track) const {
  const auto serves = [&](NodeId node) {
    return std::ranges::all_of(members, [&](const auto& one) { return state_of(one, node) == MemberState::serves; });
  };
  if (track.node && serves(*track.node)) return track.node;
  for (const Node& node : config_.effective().nodes) {
    if (node.id != track.node && serves(node.id)) return node.id;
  }
  return std::nullopt;
}

bool IncidentLog::is_down_on(const std::vector<ServiceMember>& members, NodeId node) const {
  return std::ranges::any_of(members, [&](const auto& one) { return state_of(one, node) >= MemberState::mute; });
}

bool IncidentLog::is_down_everywhere(const std::vector<ServiceMember>& members) const {
  return std::ranges::all_of(config_.effective().nodes, [&](const Node& node) { return is_down_on(members, node.id); });
}

/// A walk through 1,000 services costs too much for each order and result. It waits for the next plan, as they do.
void IncidentLog::follow_services() {
  const std::set<ObjectId> touched = std::exchange(touched_, {});
  if (!plan_status_.is_postponed()) {
    for (const auto& [service, members] : *services_) follow_service(service, members, tracks_[service]);
    return;
  }
  for (const ObjectId& service : touched) {
    if (services_->contains(service)) follow_service(service, services_->at(service), tracks_[service]);
  }
}

void IncidentLog::follow_service(const ObjectId& service, const std::vector<ServiceMember>& members, Track& track) {
  if (const auto node = serving_node(members, track)) {
    const bool is_news = track.open || track.served.size() != members.size();
    if (std::exchange(track.node, node) != node || is_news) track.move.reset();
    if (is_news) track.served.clear();
    for (const ServiceMember& member : members) track.served.insert(member.primitive.id);
    if (track.open) finish(track, OutageRecord::State::served);
  } else if (track.open) {
    const bool is_due = now() - track.open->since >= noted_after || do_all_leave();
    if (is_due && !track.open->is_noted) note(track);
  } else if (track.served.empty()) {
    // A service that has never served can still move. It is where its first member is.
    for (const NodeId joined : state_.joined()) {
      if (is_in_place(config_.effective(), state_, members.front().primitive.id, joined)) track.node = joined;
    }
    follow_left_running(service, members, track);
  } else {
    for (const ServiceMember& member : members) {
      const MemberState state = state_of(member, *track.node);
      if (state < MemberState::mute || !track.served.contains(member.primitive.id)) continue;
      const auto shared = state == MemberState::down ? shared_origin(member.primitive.id, track) : std::nullopt;
      last_origin_ = shared ? *shared : new_origin(member, state, track);
      begin(service, track, *last_origin_, shared ? now() : last_origin_->began);
      break;
    }
  }
  if (track.open || !track.served.empty()) left_running_.erase(members.front().primitive.id);
  follow_unfinished(service, members, track);
}

/// After a power cut of both nodes, nobody has seen the outage begin.
void IncidentLog::follow_left_running(const ObjectId& service, const std::vector<ServiceMember>& members,
                                      Track& track) {
  const std::optional<NodeId> node = left_on(members.front().primitive.id);
  if (!node || !is_down_everywhere(members)) return;
  if (!unseen_origin_)
    unseen_origin_ = {
        now(), unix_ms(now()), {MoveCause::reboot, "the cluster was down, and had not stopped its services"}};
  track.node = node;
  begin(service, track, *unseen_origin_, now());
}

/// An earlier duetd, or the peer, has left an interim record. The outage either goes on, or has ended unseen.
void IncidentLog::follow_unfinished(const ObjectId& service, const std::vector<ServiceMember>& members, Track& track) {
  const auto found = unfinished_.find(service);
  if (found == unfinished_.end()) return;
  OutageRecord& outage = found->second;
  if (!track.open && !track.served.empty()) {
    outage.state = OutageRecord::State::unknown;
    awaited_.push_back({outage, now() + record_wait});
  } else if (track.open ? track.open->record.began_unseen : is_down_everywhere(members)) {
    track.open = {outage, {instant_of(outage.began_ms), outage.began_ms, outage.cause}, instant_of(outage.down_ms)};
    track.open->is_noted = true;
    step_.status_changed();
  } else if (!track.open) {
    return;
  }
  unfinished_.erase(found);
}

/// The incident of another service, if the same event has made this resource stop.
std::optional<IncidentLog::Origin> IncidentLog::shared_origin(const ObjectId& id, const Track& track) const {
  const std::uint64_t trigger = events_.trigger_of(id);
  if (trigger == 0) return std::nullopt;
  for (const auto& [service, other] : tracks_) {
    if (other.open && other.open->origin.trigger == trigger) return other.open->origin;
  }
  const bool is_last = last_origin_ && last_origin_->trigger == trigger && track.restored < last_origin_->began;
  return is_last && events_.recent_trigger(id) != nullptr ? last_origin_ : std::nullopt;
}

IncidentLog::Origin IncidentLog::new_origin(const ServiceMember& member, MemberState state, const Track& track) const {
  const ObjectId& id = member.primitive.id;
  const std::string node = name_of(*track.node);
  const auto origin = [&](Duration ago, MoveReason cause) {
    const Instant began = std::max(now() - ago, track.restored);
    return Origin{began, unix_ms(began), bounded(std::move(cause)),
                  state == MemberState::mute ? 0 : events_.trigger_of(id)};
  };
  if (state == MemberState::mute) {
    const ServiceCheck check = parse_check(check_settings(member.primitive.meta)).value_or(ServiceCheck{});
    return origin(check.interval * check.failures,
                  {MoveCause::failure, formatted("the check of {} failed on {}", id, node)});
  }
  const ClusterEvent* trigger = events_.recent_trigger(id);
  if (trigger != nullptr && is_failure(*trigger)) {
    const std::string text =
        formatted("{} on {}: {}", trigger->subject, name_of(trigger->node.value_or(self())), trigger->text);
    const Duration ago = trigger->subject == id ? time_to_notice(member.primitive, *trigger) : Duration{0};
    return origin(ago, {MoveCause::failure, text});
  }
  if (track.move) return origin({}, *track.move);
  const ResourceOnNode* on = state_.find(id, *track.node);
  const bool is_ordered = on != nullptr && on->pending;
  if (!is_ordered && on != nullptr && state_.node(*track.node).membership == Membership::joined) {
    Origin found = origin({}, {MoveCause::failure, formatted("{} was found stopped on {}", id, node)});
    found.is_unseen = true;
    return found;
  }
  const std::string why = is_ordered ? on->pending->why : formatted("{} stopped on {}", id, node);
  return origin({}, reason_to_stop(why, state_.node(*track.node), trigger));
}

void IncidentLog::begin(const ObjectId& service, Track& track, const Origin& origin, Instant since) {
  since = std::max(since, track.restored);
  track.open = {{.began_ms = origin.began_ms,
                 .cause = origin.cause,
                 .author = self(),
                 .service = service,
                 .from = name_of(*track.node),
                 .move = track.move,
                 .down_ms = origin.began_ms + span_ms(origin.began, since),
                 .began_unseen = track.served.empty() || origin.is_unseen},
                origin,
                since};
  step_.status_changed();
}

// ---- orders and their results ---------------------------------------------------------------------------------------

void IncidentLog::explain(Order& order, const Plan& plan) const {
  const ClusterConfig& config = config_.committed();
  const PlacementDecision* decision = destination_in(plan, order.resource);
  const bool arrives = is_arrival(config, order.resource, order.action);
  const bool departs = local_effect(order.action) == Action::stop || order.action == Action::demote;
  if (decision == nullptr || !decision->node || (!arrives && !departs)) return;
  const auto found = tracks_.find(outermost(config, order.resource));
  if (found == tracks_.end()) return;
  const Track& track = found->second;
  // A stop on another node ends a stray copy, or the other instance.
  if (!track.node || track.node == decision->node || (departs && track.node != order.node)) return;
  if (track.open && track.open->record.move) {
    order.move = track.open->record.move;
    return;
  }
  MoveReason reason =
      reason_to_leave(config, state_, plan, order.resource, *track.node, events_.recent_trigger(order.resource));
  // The agent of a failed primary withdraws its score, and the plan knows only that.
  if (reason.cause == MoveCause::rule && track.open && track.open->record.cause.cause == MoveCause::failure)
    reason = {MoveCause::failure, formatted("{}; {}", track.open->record.cause.text, reason.text)};
  order.move = bounded(std::move(reason));
}

void IncidentLog::ordered(const Order& order) {
  const ObjectId service = outermost(config_.committed(), order.resource);
  const auto found = tracks_.find(service);
  if (found == tracks_.end() || !services_ || order.action == Action::probe || order.action == Action::notify) return;
  Track& track = found->second;
  const bool was_open = track.open.has_value();
  track.move = order.move;
  follow_service(service, services_->at(service), track);
  left_running_.erase(order.resource);  // whatever follows has this order as its cause
  if (!track.open && track.node && order.move && track.served.empty())
    begin(service, track, {now(), unix_ms(now()), *order.move}, now());
  if (!track.open) return;
  Open& open = *track.open;
  open.is_touched = open.is_touched || order.node == track.node;
  if (!open.record.move) open.record.move = order.move;
  if (!was_open) open.is_migration = order.action == Action::migrate_to;
  if (order.action == Action::start) open.is_migration = false;
  if (!is_arrival(config_.committed(), order.resource, order.action)) return;
  track.node = order.node;
  open.record.to = name_of(order.node);
}

void IncidentLog::ended(NodeId node, const OpResult& result) {
  const OpStatus status = result.outcome.status;
  const bool has_failed = status != OpStatus::voided && status != OpStatus::cancelled &&
                          (status != OpStatus::done || result.outcome.exit_code != 0);
  const ObjectId service = outermost(config_.committed(), result.resource);
  touched_.insert(service);
  if (!activates(result.action)) return;
  const auto found = tracks_.find(service);
  if (found == tracks_.end() || !found->second.open) return;
  Track& track = found->second;
  track.open->worked_until = node == self() ? std::optional{instant_of(result.outcome.unix_ms)} : std::nullopt;
  if (!has_failed) return;
  track.open->is_migration = false;
  if (!acquires(result.action) || track.node != node) return;
  if (std::exchange(track.open->record.failed_on, name_of(node)) != name_of(node)) note(track);
}

// ---- records --------------------------------------------------------------------------------------------------------

/// A node that waits to fence its peer may itself be the one that is cut off, so it records nothing about the peer.
void IncidentLog::note(Track& track, bool is_for_peer) {
  Open& open = *track.open;
  if (open.is_of_loss || open.is_migration || open.heard_again) return;
  open.is_noted = true;
  open.record.lasted_ms = span_ms(open.since, now());
  if (is_for_peer || track.node == self() || !has_peer()) record(open.record);
}

/// A stalled ring holds back the last result or the check's verdict, while clients are already served.
Instant IncidentLog::served_since(const Open& open) const {
  const Instant until = heartbeat_.stalled_until();
  if (!open.worked_until || now() > until + limits::tick_interval || *open.worked_until > until) return now();
  return std::max(*open.worked_until, stall_began_);
}

void IncidentLog::finish(Track& track, OutageRecord::State state) {
  Open open = *std::exchange(track.open, std::nullopt);
  const bool kept_running = open.heard_again && !open.is_touched;
  track.restored = kept_running ? *open.heard_again : state == OutageRecord::State::served ? served_since(open) : now();
  open.record.state = state;
  // Only a stateless service can be served here before the loss has ended (S26).
  const bool is_takeover = open.is_of_loss && loss_ && open.record.loss && track.node == self() && !has_peer();
  if (is_takeover && state == OutageRecord::State::served) {
    loss_->record.taken_over = open.record.loss->taken_over = true;
    open.record.move = bounded({MoveCause::fencing, loss_text(*open.record.loss)});
  }
  if (open.is_migration) open.record.down_ms += span_ms(open.since, now());
  open.record.lasted_ms = open.is_migration ? 0 : span_ms(open.since, track.restored);
  if (state == OutageRecord::State::served) open.record.to = name_of(*track.node);
  step_.status_changed();
  if (track.node == self() || open.heard_again || !has_peer()) return record(std::move(open.record));
  ++sequence_;  // for the peer's record, which may come after the next one of this node
  awaited_.push_back({std::move(open.record), now() + record_wait});
}

void IncidentLog::record(OutageRecord outage) {
  outage.author = self();
  outage.sequence = ++sequence_;
  keep(outage);
  // No early heartbeat: wall times decide which records exist, and must not shift the stream (S13).
  if (peer_is_told_) heartbeat_.report_outage(outage);
}

void IncidentLog::keep(const OutageRecord& outage) {
  const std::vector<Node>& nodes = config_.effective().nodes;
  const auto node = std::ranges::find(nodes, outage.to.empty() ? outage.from : outage.to, &Node::name);
  sequence_ = std::max(sequence_, outage.sequence);
  events_.outage(outage, node == nodes.end() ? std::nullopt : std::optional{node->id});
}

void IncidentLog::receive(const std::vector<OutageRecord>& records) {
  bool has_news = false;
  for (const OutageRecord& outage : records) {
    const std::vector<const OutageRecord*> known = events_.outages();
    const auto is_newer = [&](const OutageRecord* one) {
      return one->loss.has_value() == outage.loss.has_value() && one->sequence >= outage.sequence;
    };
    if (std::ranges::any_of(known, [&](const OutageRecord* one) { return *one == outage; })) continue;
    const auto is_answered = [&](const Awaited& one) {
      // A node that has just joined may have missed the beginning, and then this node's record says more.
      return one.record.service == outage.service && (one.record.began_unseen || !outage.began_unseen);
    };
    const auto awaited = std::ranges::find_if(awaited_, is_answered);
    const bool was_awaited = outage.state != OutageRecord::State::down && awaited != awaited_.end();
    if (was_awaited) awaited_.erase(awaited);
    // The history has dropped older records, and would drop them again.
    if (!was_awaited && std::cmp_greater_equal(std::ranges::count_if(known, is_newer), OutageRecord::kept)) continue;
    keep(outage);
    has_news = true;
  }
  if (has_news) find_unfinished();
}

void IncidentLog::find_unfinished() {
  std::map<ObjectId, const OutageRecord*> newest;
  const auto rank = [](const OutageRecord* one) { return std::pair{one->sequence, one->state}; };
  for (const OutageRecord* outage : events_.outages()) {
    if (outage->began_unseen && outage->state == OutageRecord::State::down) continue;  // the peer's may say more
    const OutageRecord*& best = newest.try_emplace(outage->service, outage).first->second;
    if (rank(outage) > rank(best)) best = outage;
  }
  for (const Awaited& one : awaited_) newest.erase(one.record.service);
  unfinished_.clear();
  for (const auto& [service, outage] : newest) {
    if (outage->state == OutageRecord::State::down) unfinished_.emplace(service, *outage);
  }
}

std::vector<OutageRecord> IncidentLog::unrecorded(Instant at) const {
  std::vector<OutageRecord> outages;
  for (const auto& [service, track] : tracks_) {
    if (!track.open || track.open->is_migration) continue;
    outages.push_back(track.open->record);
    outages.back().lasted_ms = span_ms(track.open->since, at);
  }
  for (const Awaited& one : awaited_) {
    if (outages.size() < limits::resources) outages.push_back(one.record);
  }
  if (loss_) {
    const Instant began = loss_origin_ ? loss_origin_->began : loss_->noticed;
    const Origin origin =
        loss_origin_.value_or(Origin{began, unix_ms(began), {MoveCause::fencing, loss_text(loss_->record)}});
    outages.push_back({origin.began_ms, origin.cause, loss_->record, self(), "", loss_->record.node});
    outages.back().down_ms = origin.began_ms;
    outages.back().lasted_ms = span_ms(began, at);
  }
  return outages;
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// See incident_log.hpp. incident_loss.cpp has the part that follows the loss of the peer.
#include "core/node/resources/incident_log.hpp"

#include <algorithm>
#include <array>

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/lost_carrier.hpp"
#include "core/model/state/move.hpp"
#include "core/node/resources/move_reason.hpp"

namespace duet::node {

namespace {

/// A longer outage gets an interim record, which outlasts a restart of duetd.
constexpr Duration noted_after = 10s;

/// duet-execd reports a hang after 8 to 10 s (hang_watch.cpp).
constexpr Duration hang_noticed_after = 8s;
/// A shorter pause before an administrator's command is no wait for that person.
constexpr Duration notable_wait = 5s;

using Fact = CauseFact::Kind;

bool is_arrival(const ClusterConfig& config, const ObjectId& resource, Action action) {
  return acquires(action) && (action == Action::promote) == is_promotable(config, resource);
}

bool is_by_administrator(const ClusterEvent* event) {
  using enum EventAction;
  return event != nullptr && event->facts &&
         std::ranges::contains(std::array{commit, request, confirm}, event->facts->action);
}

/// How long a resource has certainly been unreachable when its failure is reported.
Duration time_to_notice(const Primitive& primitive, const ClusterEvent& failure) {
  if (failure.facts->status == OpStatus::timed_out) return failure.took_ms * 1ms;
  return checks_carrier(primitive) && failure.facts->detail.ends_with(no_carrier_words) ? carrier_grace : Duration{0};
}

}  // namespace

IncidentLog::IncidentLog(Services& services, Heartbeat& heartbeat)
    : Component{services},
      heartbeat_{heartbeat},
      book_{services, heartbeat},
      last_places_{config_.effective(), self(), events_.after(0)},
      last_event_{events_.last_number()} {}

/// The codec refuses a negative or an absurd duration.
std::int64_t IncidentLog::span_ms(Instant from, Instant to) {
  return std::clamp<Duration>(to - from, Duration{0}, limits::duration_max) / 1ms;
}

std::int64_t IncidentLog::unix_ms(Instant at) const {
  return std::max<std::int64_t>(step_.wall().unix_ms - (now() - at) / 1ms, 0);
}

Instant IncidentLog::instant_of(std::int64_t wall_ms) const {
  return now() - std::clamp<std::int64_t>(step_.wall().unix_ms - wall_ms, 0, limits::duration_max / 1ms) * 1ms;
}

IncidentLog::Origin IncidentLog::origin_at(Instant began, MoveReason cause) const {
  return {began, unix_ms(began), std::move(cause)};
}

void IncidentLog::poll() {
  started_ = started_.value_or(now());
  if (!services_) learn_services();
  follow_hearing();
  read_events();
  follow_services();
  if (!book_.poll()) return;
  knows_places_ = true;
  // The peer may be a new process, which has not seen these outages begin.
  for (auto& [service, track] : tracks_) {
    if (track.open && !track.open->record.began_unseen) note(track, true);
  }
}

void IncidentLog::learn_services() {
  services_ = service_table(config_.effective());
  for (auto& [service, track] : tracks_) {
    if (!track.open || services_->contains(service)) continue;
    // A delete first stops the service for a while, as a restart does.
    const bool is_void = hand_down(track) || track.open->record.cause.has(Fact::disabled);
    is_void ? withdraw(track) : finish(track, OutageRecord::State::stopped);
  }
  std::erase_if(tracks_, [this](const auto& track) { return !services_->contains(track.first); });
  last_places_.forget_unless(
      [this](const ObjectId& id) { return services_->contains(outermost(config_.effective(), id)); });
}

/// A resource that is down stays down when it enters or leaves a group, so its outage becomes that of the new service.
bool IncidentLog::hand_down(const Track& old) {
  bool has_heir = false;
  for (const ObjectId& member : old.served) {
    const auto heir = services_->find(outermost(config_.effective(), member));
    if (heir == services_->end() || tracks_.contains(heir->first) || serving_node(heir->second, old)) continue;
    Open& open = *(tracks_[heir->first] = old).open;
    open.record.service = heir->first;
    open.is_noted = false;
    has_heir = true;
  }
  return has_heir;
}

/// Whether a change of a service on a joined node would be known here at once.
bool IncidentLog::hears_all() const {
  if (!has_executor_ || paused_ == now()) return false;
  if (channel_.is_solo()) return true;
  if (!channel_.can_send() || heartbeat_.is_stalled()) return false;
  const NodeId peer = config_.peer().value_or(self());
  if (peer == self() || state_.node(peer).membership != Membership::joined) return true;
  return now() - peer_.last_heard(peer).value_or(now()) <= heartbeat_overdue && !heartbeat_.peer_is_stalled() &&
         !state_.node(peer).fitness.lacks(Ability::execute);
}

void IncidentLog::follow_hearing() {
  if (heartbeat_.is_stalled()) stall_began_ = heartbeat_.last_delivery();
  if (hears_all()) {
    deafness_.last_good = now();
    // What arrives just after a pause may be old.
    if (has_peer() && (!paused_ || now() - *paused_ > heartbeat_overdue)) heard_member_ = now();
    return;
  }
  // A silence shows only when a heartbeat is overdue.
  if (deafness_.last_good > deafness_.until + heartbeat_overdue)
    deafness_.from = deafness_.last_good - heartbeat_overdue;
  deafness_.until = now();
}

// ---- services -------------------------------------------------------------------------------------------------------

bool IncidentLog::do_all_leave() const {
  return std::ranges::all_of(state_.joined(), [this](NodeId node) { return state_.node(node).leaving; });
}

bool IncidentLog::is_cluster_stopping() const {
  return std::ranges::all_of(config_.effective().nodes, [this](const Node& node) {
    const NodeState& known = state_.node(node.id);
    return known.evidence ? known.evidence->kind == EvidenceKind::clean_leave : known.leaving;
  });
}

/// Beside a peer the shared report counts, so that both nodes end an outage at the same message.
const Fitness& IncidentLog::fitness_of(NodeId node) const {
  return has_peer() && !(loss_ && loss_->silent_since) ? state_.node(node).fitness : heartbeat_.fitness_of(node);
}

MemberState IncidentLog::state_of(const ServiceMember& member, NodeId node) const {
  const NodeState& known = state_.node(node);
  const bool is_lost = loss_ && loss_->silent_since;
  if (node != self() && (known.membership != Membership::joined || is_lost)) {
    // A node that leaves in maintenance keeps its resources running.
    const ResourceOnNode* on = state_.find(member.primitive.id, node);
    return known.evidence && (on == nullptr || !on->may_run) ? MemberState::down : MemberState::unsure;
  }
  return member_state(config_.effective(), state_, member, node, fitness_of(node));
}

std::optional<NodeId> IncidentLog::serving_node(const Members& members, const Track& track) const {
  const auto serves = [&](NodeId node) {
    return std::ranges::all_of(members, [&](const auto& one) { return state_of(one, node) == MemberState::serves; });
  };
  if (track.node && serves(*track.node)) return track.node;
  for (const Node& node : config_.effective().nodes) {
    if (node.id != track.node && serves(node.id)) return node.id;
  }
  return std::nullopt;
}

bool IncidentLog::is_down_on(const Members& members, NodeId node) const {
  return std::ranges::any_of(members, [&](const auto& one) { return state_of(one, node) >= MemberState::mute; });
}

bool IncidentLog::is_down_everywhere(const Members& members) const {
  return std::ranges::all_of(config_.effective().nodes, [&](const Node& node) { return is_down_on(members, node.id); });
}

/// An outage can begin before the failure that has caused it is reported: with a failed check, or when the agent of a
/// promoted instance withdraws its score.
void IncidentLog::follow_failure(const ClusterEvent& failure) {
  const ClusterConfig& config = config_.effective();
  const auto own = tracks_.find(outermost(config, failure.subject));
  if (own != tracks_.end() && own->second.open) own->second.open->origin.trigger = failure.number;
  if (failure.facts->action != EventAction::monitor || !is_promotable(config, failure.subject)) return;
  const std::set<ObjectId> related = related_primitives(config, {failure.subject});
  const MoveReason cause = MoveReason::of(MoveCause::failure, {fact_of_event(Fact::failed, config, failure)});
  for (auto& [service, track] : tracks_) {
    if (!track.open || !related.contains(services_->at(service).front().primitive.id)) continue;
    Open& open = *track.open;
    if (open.origin.cause.cause != MoveCause::rule || open.is_noted || now() - open.origin.began > notable_wait)
      continue;
    open.record.cause = open.origin.cause = cause;
    open.origin.trigger = failure.number;
    if (open.record.move) open.record.move = cause.followed_by(open.record.move->facts);
    last_origin_ = open.origin;
  }
}

/// A walk through 1,000 services costs too much for each order and result, so it waits for the next plan as they do.
/// A heartbeat or a monitor that changes nothing only lets the open outages age.
void IncidentLog::follow_services() {
  const std::set<ObjectId> touched = std::exchange(backlog_.touched, {});
  if (plan_status_.is_postponed()) {
    for (const ObjectId& service : touched) {
      if (services_->contains(service)) follow_service(service, services_->at(service), tracks_[service]);
    }
  } else if (backlog_.walked != step_.generation() || plan_status_.is_new() || loss_) {
    backlog_.walked = step_.generation();
    for (const auto& [service, members] : *services_) follow_service(service, members, tracks_[service]);
  } else {
    for (auto& [service, track] : tracks_) {
      if (track.open) follow_service(service, services_->at(service), track);
    }
  }
}

void IncidentLog::follow_service(const ObjectId& service, const Members& members, Track& track, const Order* order) {
  if (track.open) count_unseen(members, *track.open);
  if (const auto node = serving_node(members, track)) {
    follow_serving(members, track, *node);
  } else if (track.open) {
    follow_open(service, track);
  } else if (!track.served.empty()) {
    look_for_outage(service, members, track, order);
  } else if (!track.is_resting) {
    follow_first_start(service, members, track, order);
  }
  if (track.open || !track.served.empty()) last_places_.forget(members.front().primitive.id);
  follow_unfinished(service, members, track);
}

void IncidentLog::count_unseen(const Members& members, Open& open) const {
  if (!open.is_sure || deafness_.until > open.looked) open.unseen += now() - open.looked;
  open.looked = now();
  const auto is_certainly_down = [&](const Node& node) {
    const std::optional<Evidence>& evidence = state_.node(node.id).evidence;
    // Evidence says nothing about the next boot, which may start a service alone if that needs no fencing.
    const bool needs_no_fencing = !config_.options().stonith_enabled || members.front().is_stateless;
    if (evidence && (evidence->kind == EvidenceKind::fencing_disabled || needs_no_fencing)) return false;
    return std::ranges::any_of(members, [&](const ServiceMember& member) {
      // What has failed may still run, and serve, until it is stopped.
      const ResourceOnNode* on = state_.find(member.primitive.id, node.id);
      const bool may_serve =
          on != nullptr && !on->pending && (on->activity == Activity::failed || on->promotion == Promotion::failed);
      return state_of(member, node.id) >= MemberState::mute && !may_serve && !member.is_left_alone;
    });
  };
  // Even this node's own results wait until the peer has said hello, which a stalled duetd does not.
  open.is_sure = (!channel_.is_merging() && std::ranges::all_of(config_.effective().nodes, is_certainly_down)) ||
                 mutant::active("IL1");
}

void IncidentLog::follow_serving(const Members& members, Track& track, NodeId node) {
  const bool is_first = track.served.empty();
  const bool is_news = track.open || track.served.size() != members.size();
  track.node = node;
  track.move.reset();
  if (is_news) track.served.clear();
  for (const ServiceMember& member : members) track.served.insert(member.primitive.id);
  track.is_resting = false;
  if (track.open) {
    const Open& open = *track.open;
    // The order has been voided, or has only stopped a member that has left the service since.
    const auto is_touched = [&](const ServiceMember& member) { return open.touched.contains(member.primitive.id); };
    const bool was_none = open.is_ordered && !open.record.loss && open.record.from == name_of(node) &&
                          std::ranges::none_of(members, is_touched);
    // A new duetd has taken it for one of the lost node, and then its probes have found it here.
    const bool was_here = is_first && open.is_of_loss && !open.is_noted && node == self() && !open.started_on;
    return was_none || was_here ? withdraw(track) : finish(track, OutageRecord::State::served);
  }
  if (!track.takeover || !has_peer()) return;
  if (node == self()) {
    if (is_down_on(members, *config_.peer())) track.takeover.reset();
    return;
  }
  // The peer has kept its copy, so it was this node that was cut off.
  auto [outage, since] = *std::exchange(track.takeover, std::nullopt);
  outage.to = outage.from;
  outage.move.reset();
  outage.loss->end = NodeLoss::End::returned;
  outage.loss->taken_over = false;
  outage.lasted_ms = outage.unseen_ms = outage.loss->ended_ms = span_ms(since, now());
  book_.write(std::move(outage));
}

void IncidentLog::follow_open(const ObjectId& service, Track& track) {
  Open& open = *track.open;
  // The node has returned without it.
  if (open.heard_again && has_peer() && is_down_on(services_->at(service), *config_.peer())) open.heard_again.reset();
  const bool is_peer_older = heartbeat_.peer_joined_at().value_or(now()) < started_;
  const bool has_peer_seen_it = open.is_guess && (is_peer_older || book_.was_told(service, Instant{}));
  // With `cluster stop --all`, one node begins to hand its services over before the other one leaves too.
  const bool is_wanted = open.is_ordered && !open.is_noted && !open.is_of_loss && is_wanted_stop(open.record.cause);
  if (has_peer_seen_it || is_wanted) {
    withdraw(track);
    track = {.restored = track.restored, .is_resting = is_wanted};
  } else if (!open.is_noted && (now() - open.since >= noted_after || do_all_leave())) {
    note(track);
  }
}

/// A resource that is disabled and yet in the table is stopped for a while, as by a restart. That is an outage.
bool IncidentLog::is_wanted_stop(const MoveReason& cause) const {
  if (cause.cause == MoveCause::reboot) return is_cluster_stopping();
  const auto disabled = std::ranges::find(cause.facts, Fact::disabled, &CauseFact::kind);
  if (disabled == cause.facts.end()) return false;
  const auto listed = services_->find(outermost(config_.effective(), disabled->resource));
  const auto is_it = [&](const ServiceMember& member) { return member.primitive.id == disabled->resource; };
  const Primitive* primitive = config_.effective().primitive(disabled->resource);
  return primitive != nullptr && (listed == services_->end() || std::ranges::none_of(listed->second, is_it));
}

void IncidentLog::look_for_outage(const ObjectId& service, const Members& members, Track& track, const Order* order) {
  if (track.takeover && has_peer() && !is_down_on(members, *config_.peer())) return;  // its copy may stay
  for (const ServiceMember& member : members) {
    const ObjectId& id = member.primitive.id;
    const MemberState state = state_of(member, *track.node);
    if (state < MemberState::mute || !track.served.contains(id)) continue;
    const bool is_ordered = order != nullptr && order->resource == id && order->node == track.node;
    if (is_ordered && order->cause && is_wanted_stop(*order->cause)) {
      track = {.restored = track.restored, .is_resting = true};
      return;
    }
    const auto shared = state == MemberState::down ? shared_origin(id, track) : std::nullopt;
    last_origin_ = shared ? *shared : new_origin(member, state, track, is_ordered ? order : nullptr);
    begin(service, track, *last_origin_, shared ? now() : last_origin_->began);
    Open& open = *track.open;
    const ResourceOnNode* on = state_.find(id, *track.node);
    open.is_ordered = on != nullptr && on->pending && on->activity == Activity::running && state == MemberState::down;
    if (open.is_ordered) open.record.began_unseen = false;
    open.unseen = {};  // the time that it takes to notice a failure is certain
    if (now() - deafness_.until <= heartbeat_overdue)
      open.record.earlier_ms =
          span_ms(std::max({deafness_.from, track.restored, started_.value_or(now())}), open.since);
    return count_unseen(members, open);
  }
}

void IncidentLog::follow_first_start(const ObjectId& service, const Members& members, Track& track,
                                     const Order* order) {
  const ObjectId& first = members.front().primitive.id;
  // A service that has never served can still move. It is where its first member is.
  for (const NodeId joined : state_.joined()) {
    if (is_in_place(config_.effective(), state_, first, joined)) track.node = joined;
  }
  // After a power cut of both nodes, nobody has seen the outage begin.
  const std::optional<NodeId> node = last_places_.of(first);
  // The start can be ordered as soon as the peer is probed, before its join is complete.
  const bool is_first_start = order != nullptr && order->resource == first && order->action == Action::start &&
                              config_.effective().clone_around(first) == nullptr;
  if (!node || (!is_first_start && !is_down_everywhere(members))) return;
  last_places_.forget(first);
  if (!unseen_origin_) unseen_origin_ = origin_at(now(), MoveReason::of(MoveCause::reboot, {{Fact::cluster_down}}));
  track.node = node;
  begin(service, track, *unseen_origin_, now());
  track.open->is_guess = true;
  follow_open(service, track);
}

/// An earlier duetd, or the peer, has left an interim record. The outage either goes on, or has ended unseen.
void IncidentLog::follow_unfinished(const ObjectId& service, const Members& members, Track& track) {
  const OutageRecord* interim = book_.unfinished(service);
  if (interim == nullptr) return;
  OutageRecord outage = *interim;
  if (!track.open && !track.served.empty()) {
    outage.state = OutageRecord::State::unknown;
    book_.await(std::move(outage));
  } else if (track.open ? track.open->record.began_unseen : is_down_everywhere(members)) {
    const Instant since = instant_of(outage.down_ms);
    const Instant told_until = std::min(since + outage.lasted_ms * 1ms, now());
    const Duration unseen = std::min<Duration>(outage.unseen_ms * 1ms, told_until - since);
    const Origin origin{instant_of(outage.began_ms), outage.began_ms, outage.cause};
    const bool is_of_loss = track.open && track.open->is_of_loss;
    if (track.open) withdraw(track);
    const std::vector<Node>& nodes = config_.effective().nodes;
    const auto last = std::ranges::find(nodes, outage.to.empty() ? outage.from : outage.to, &Node::name);
    if (!track.node && last != nodes.end()) track.node = last->id;
    track.open = {.record = std::move(outage),
                  .origin = origin,
                  .since = since,
                  .looked = told_until,
                  .unseen = unseen,
                  .is_of_loss = is_of_loss,
                  .is_noted = true,
                  .idle_since = now()};
    track.is_resting = false;
    track.takeover.reset();
    step_.status_changed();
  } else if (!track.open) {
    return;
  }
  book_.forget_unfinished(service);
}

/// The incident of another service, if the same event has made this resource stop.
std::optional<IncidentLog::Origin> IncidentLog::shared_origin(const ObjectId& id, const Track& track) const {
  const std::uint64_t trigger = events_.trigger_of(id);
  const ResourceOnNode* on = state_.find(id, *track.node);
  const bool is_stopping = on != nullptr && on->pending;
  const auto is_related = [&](const Origin& origin) {
    return !origin.cause.facts.empty() &&
           related_primitives(config_.effective(), {id}).contains(origin.cause.facts.front().resource);
  };
  // One command can move a service, and make a probe find an unrelated one stopped.
  const auto fits = [&](const Origin& origin) {
    if (origin.trigger != trigger || trigger == 0) return false;
    if (!is_stopping) return origin.cause.cause == MoveCause::failure;
    return !origin.cause.has(Fact::found_stopped) || is_related(origin);
  };
  for (const auto& [service, other] : tracks_) {
    if (other.open && fits(other.open->origin)) return other.open->origin;
  }
  const ClusterEvent* recent = events_.recent_trigger(id);
  if (!last_origin_ || track.restored >= last_origin_->began || recent == nullptr) return std::nullopt;
  if (fits(*last_origin_)) return last_origin_;
  // The recovery from a failure makes triggers of its own: the agent writes a new promotion score.
  const bool is_recovery = is_stopping && recent->facts && recent->facts->action == EventAction::check &&
                           last_origin_->cause.has(Fact::failed) && now() - last_origin_->began < notable_wait;
  return is_recovery && is_related(*last_origin_) ? last_origin_ : std::nullopt;
}

IncidentLog::Origin IncidentLog::new_origin(const ServiceMember& member, MemberState state, const Track& track,
                                            const Order* order) const {
  const ObjectId& id = member.primitive.id;
  const auto origin = [&](Duration ago, MoveReason cause) {
    Origin made = origin_at(std::max(now() - ago, track.restored), std::move(cause));
    if (state != MemberState::mute) made.trigger = events_.trigger_of(id);
    return made;
  };
  const auto failure = [&](Fact kind) {
    return MoveReason::of(MoveCause::failure, {{kind, id, name_of(*track.node)}});
  };
  if (state == MemberState::mute) {
    if (std::ranges::contains(fitness_of(*track.node).hung, id)) return origin(hang_noticed_after, failure(Fact::hung));
    const ServiceCheck check = parse_check(check_settings(member.primitive.meta)).value_or(ServiceCheck{});
    return origin(check.interval * check.failures, failure(Fact::mute));
  }
  const ClusterEvent* trigger = events_.recent_trigger(id);
  if (trigger != nullptr && is_failure(*trigger) && !mutant::active("IL2")) {
    const Duration ago = trigger->subject == id ? time_to_notice(member.primitive, *trigger) : Duration{0};
    return origin(ago,
                  MoveReason::of(MoveCause::failure, {fact_of_event(Fact::failed, config_.effective(), *trigger)}));
  }
  if (track.move) return origin({}, *track.move);
  if (order != nullptr && order->cause) return origin({}, *order->cause);
  const ResourceOnNode* on = state_.find(id, *track.node);
  if (on != nullptr && on->pending)
    return origin({}, reason_of_pending(config_.effective(), state_, *track.node, on->pending->why, trigger));
  if (on != nullptr && state_.node(*track.node).membership != Membership::absent && !mutant::active("IL2"))
    return origin({}, reason_of_failure(config_.effective(), state_, id, *track.node));
  const MoveCause cause = state_.node(*track.node).leaving ? MoveCause::reboot : MoveCause::rule;
  return origin({}, MoveReason::of(cause, {{Fact::stopped, id, name_of(*track.node)}}));
}

void IncidentLog::begin(const ObjectId& service, Track& track, const Origin& origin, Instant since) {
  since = std::max(since, track.restored);
  const bool is_unseen =
      track.served.empty() || origin.cause.has(Fact::found_stopped) || origin.cause.has(Fact::stopped);
  track.open = {.record = {.began_ms = origin.began_ms,
                           .cause = origin.cause,
                           .author = self(),
                           .service = service,
                           .from = name_of(*track.node),
                           .move = track.move,
                           .down_ms = origin.began_ms + span_ms(origin.began, since),
                           .began_unseen = is_unseen},
                .origin = origin,
                .since = since,
                .looked = now(),
                .unseen = now() - since,
                .idle_since = now()};
  track.takeover.reset();
  step_.status_changed();
}

// ---- orders and their results ---------------------------------------------------------------------------------------

void IncidentLog::explain(Order& order, const Why& why, const Plan& plan) const {
  const ClusterConfig& config = config_.committed();
  const bool arrives = is_arrival(config, order.resource, order.action);
  const bool departs = local_effect(order.action) == Action::stop || order.action == Action::demote;
  const auto found = arrives || departs ? tracks_.find(outermost(config, order.resource)) : tracks_.end();
  if (found == tracks_.end()) return;
  const Track& track = found->second;
  // A stop on another node ends a stray copy, or the other instance.
  if (!track.node || (departs && track.node != order.node)) return;
  const PlacementDecision* decision = destination_in(plan, order.resource);
  const ClusterEvent* trigger = events_.recent_trigger(order.resource);
  if (decision == nullptr || !decision->node || track.node == decision->node) {
    if (departs && !track.open) order.cause = reason_to_stop(config, state_, plan, order, why, trigger);
    return;
  }
  if (track.open && track.open->record.move) {
    order.move = track.open->record.move;
    return;
  }
  order.move = reason_to_leave(config, state_, plan, order.resource, *track.node, trigger);
  // The agent of a failed primary withdraws its score, and the plan knows only that.
  if (order.move->cause == MoveCause::rule && track.open && track.open->record.cause.cause == MoveCause::failure)
    order.move = track.open->record.cause.followed_by(order.move->facts);
}

void IncidentLog::ordered(const Order& order) {
  if (order.action == Action::probe || order.action == Action::notify) return;
  if (!services_) learn_services();
  const ObjectId service = outermost(config_.committed(), order.resource);
  const auto found = tracks_.find(service);
  if (found == tracks_.end()) return;
  Track& track = found->second;
  const bool was_open = track.open.has_value();
  track.move = order.move;
  follow_hearing();
  follow_service(service, services_->at(service), track, &order);
  last_places_.forget(order.resource);  // whatever follows has this order as its cause
  if (!track.open && track.node && order.move && track.served.empty())
    begin(service, track, origin_at(now(), *order.move), now());
  if (!track.open) return;
  Open& open = *track.open;
  const ClusterEvent* trigger = events_.recent_trigger(order.resource);
  const Instant idle_since = std::exchange(open.idle_since, std::nullopt).value_or(now());
  if (open.record.cause.cause != MoveCause::command && is_by_administrator(trigger) &&
      now() - idle_since >= notable_wait)
    open.record.waited_ms = span_ms(idle_since - open.record.waited_ms * 1ms, now());
  if (!open.record.move) open.record.move = order.move;
  if (!was_open) open.is_migration = order.action == Action::migrate_to;
  if (order.action == Action::start) open.is_migration = false;
  if (!is_arrival(config_.committed(), order.resource, order.action)) return;
  track.node = order.node;
  open.record.to = name_of(order.node);
}

void IncidentLog::ended(NodeId node, const OpResult& result) {
  const ObjectId service = outermost(config_.committed(), result.resource);
  backlog_.touched.insert(service);
  const OpStatus status = result.outcome.status;
  const bool changes = activates(result.action) || result.action == Action::stop || result.action == Action::demote;
  if (const auto probed = tracks_.find(service); result.action == Action::probe && probed != tracks_.end()) {
    // A stop can be ordered just before a probe shows that another member was gone already.
    Track& track = probed->second;
    const ResourceOnNode* on = state_.find(result.resource, node);
    if (track.open && track.open->is_ordered && track.open->touched.empty() && track.node == node &&
        track.served.contains(result.resource) && on != nullptr && on->activity == Activity::stopped)
      track.open->record.began_unseen = true;
  }
  if (!changes || status == OpStatus::voided) return;
  const bool has_failed = status != OpStatus::cancelled && (status != OpStatus::done || result.outcome.exit_code != 0);
  if (config_.committed().clone(service) != nullptr) {
    // The instance is a member of the services that need it, too.
    for (auto& [other, track] : tracks_) {
      if (!track.open) continue;
      if (track.open->is_ordered && track.node == node) track.open->touched.insert(result.resource);
      if (other != service && acquires(result.action) && has_failed && track.served.contains(result.resource))
        ++track.open->record.failed_starts;
    }
  }
  const auto found = tracks_.find(service);
  if (found == tracks_.end() || !found->second.open) return;
  Track& track = found->second;
  Open& open = *track.open;
  if (track.node == node) open.touched.insert(result.resource);
  open.idle_since = now();
  if (!activates(result.action)) return;
  open.started_on = node;
  const bool has_own_time = node == self() && result.outcome.unix_ms != 0;
  open.worked_until = has_own_time ? std::optional{instant_of(result.outcome.unix_ms)} : std::nullopt;
  if (!has_failed) return;
  open.is_migration = false;
  if (!acquires(result.action) || track.node != node) return;
  ++open.record.failed_starts;
  if (std::exchange(open.record.failed_on, name_of(node)) != name_of(node)) note(track);
}

// ---- records --------------------------------------------------------------------------------------------------------

OutageRecord IncidentLog::record_of(const Open& open, Instant end) {
  OutageRecord outage = open.record;
  outage.lasted_ms = span_ms(open.since, end);
  // What lies after `end` was a stall, and so was unseen.
  const Duration rest = end < open.looked || !open.is_sure ? end - open.looked : Duration{0};
  outage.unseen_ms = std::clamp<std::int64_t>((open.unseen + rest) / 1ms, 0, outage.lasted_ms);
  outage.waited_ms = std::min(outage.waited_ms, outage.lasted_ms);
  return outage;
}

/// The history may not hold the records of so many services, and then the others say how many they were.
void IncidentLog::count_services(OutageRecord& outage) {
  if (tracks_.size() <= OutageRecord::kept) return;
  if (widest_.first != outage.began_ms) widest_ = {outage.began_ms, 0};
  const auto count = std::ranges::count_if(
      tracks_, [&](const auto& one) { return one.second.open && one.second.open->record.began_ms == outage.began_ms; });
  outage.services = widest_.second = std::max({widest_.second, outage.services, static_cast<std::uint32_t>(count)});
}

/// A node that waits to fence its peer may itself be the one that is cut off, so it records nothing about that loss.
void IncidentLog::note(Track& track, bool is_for_peer) {
  Open& open = *track.open;
  if ((open.is_of_loss && open.record.loss) || open.is_migration || open.heard_again) return;
  open.is_noted = true;
  count_services(open.record);
  if (is_for_peer || track.node == self() || !has_peer()) book_.write(record_of(open, now()));
}

/// A stalled ring holds back the last result or the check's verdict, while clients are already served.
Instant IncidentLog::served_since(const Open& open) const {
  const Instant until = heartbeat_.stalled_until();
  if (!open.worked_until || now() > until + limits::tick_interval || *open.worked_until > until) return now();
  return std::max(*open.worked_until, stall_began_);
}

void IncidentLog::finish(Track& track, OutageRecord::State state) {
  count_services(track.open->record);
  Open open = *std::exchange(track.open, std::nullopt);
  const bool serves = state == OutageRecord::State::served;
  const bool kept_running = open.heard_again && open.touched.empty();
  track.restored = std::max(open.since, kept_running ? *open.heard_again : serves ? served_since(open) : now());
  if (open.is_migration) open.record.down_ms += span_ms(open.since, now());
  OutageRecord outage = record_of(open, open.is_migration ? open.since : track.restored);
  outage.state = state;
  if (serves) outage.to = name_of(*track.node);
  const bool serves_alone = serves && outage.loss && track.node == self() && !has_peer();
  // Only a stateless service can be served here before the loss has ended (S26).
  if (serves_alone && open.is_of_loss) {
    loss_->record.taken_over = outage.loss->taken_over = true;
    outage.move = MoveReason::of(MoveCause::fencing, {end_of(*outage.loss)});
  }
  step_.status_changed();
  if (serves_alone && outage.from != outage.to && (open.is_of_loss || outage.loss->end == NodeLoss::End::assumed)) {
    track.takeover = {book_.write(std::move(outage)), open.since};
  } else if (track.node == self() || open.heard_again || !has_peer()) {
    book_.write(std::move(outage));
  } else {
    // A join has found the service on the peer, which alone knows since when it serves there.
    const bool is_found = serves && open.started_on != track.node;
    if (!is_found || !book_.was_told(outage.service, open.since))
      return book_.await(std::move(outage), is_found && open.is_noted);
    book_.yield(std::move(outage));
  }
}

void IncidentLog::withdraw(Track& track) {
  Open open = *std::exchange(track.open, std::nullopt);
  if (open.is_noted) book_.withdraw(std::move(open.record));
  step_.status_changed();
}

void IncidentLog::check() const {
  DUET_INVARIANT(loss_ || !loss_origin_);
  DUET_INVARIANT(!loss_ || loss_->record.end == NodeLoss::End::pending);
  for (const auto& [service, track] : tracks_) {
    DUET_INVARIANT(track.served.empty() || (track.node && !track.is_resting));
    DUET_INVARIANT(!track.takeover || (!track.open && track.takeover->record.loss));
    if (!track.open) continue;
    const Open& open = *track.open;
    DUET_INVARIANT(!track.is_resting && open.record.service == service);
    DUET_INVARIANT(open.record.state == OutageRecord::State::down && !open.record.is_withdrawn);
    DUET_INVARIANT(open.since <= open.looked && open.looked <= now());
    DUET_INVARIANT(open.unseen >= Duration{0} && open.unseen <= open.looked - open.since);
    DUET_INVARIANT(loss_ || !open.is_of_loss);
  }
}

std::vector<OutageRecord> IncidentLog::unrecorded(Instant at) const {
  std::vector<OutageRecord> outages;
  for (const auto& [service, track] : tracks_) {
    if (track.open && !track.open->is_migration) outages.push_back(record_of(*track.open, at));
  }
  book_.add_awaited(outages);
  if (loss_) {
    const Instant began = loss_origin_ ? loss_origin_->began : loss_->noticed;
    const Origin origin =
        loss_origin_.value_or(origin_at(began, MoveReason::of(MoveCause::fencing, {end_of(loss_->record)})));
    outages.push_back({origin.began_ms, origin.cause, loss_->record, self(), "", loss_->record.node});
    outages.back().down_ms = origin.began_ms;
    outages.back().lasted_ms = span_ms(began, at);
  }
  return outages;
}

}  // namespace duet::node

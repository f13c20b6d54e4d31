// SPDX-License-Identifier: Apache-2.0
// See move_log.hpp.
#include "core/node/resources/move_log.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/model/clone.hpp"
#include "core/model/group_order.hpp"
#include "core/model/members.hpp"
#include "core/node/resources/move_reason.hpp"

namespace duet::node {

namespace {

bool is_departure(Action action) {
  return local_effect(action) == Action::stop || action == Action::demote;
}

}  // namespace

bool MoveLog::is_arrival(const ObjectId& resource, Action action) const {
  return acquires(action) && (action == Action::promote) == is_promotable(config_.committed(), resource);
}

void MoveLog::poll() {
  const auto other = config_.peer();
  if (!other) return;
  const NodeState& peer = state_.node(*other);
  if (peer.incarnation.boot != peer_boot_ && std::exchange(peer_boot_, peer.incarnation.boot) != BootId{})
    node_ended(*other, {MoveCause::reboot, name_of(*other) + " rebooted without leaving the cluster first"});
  if (peer_is_told_ || peer.membership != Membership::joined) return;
  peer_is_told_ = true;
  for (const MoveRecord* move : events_.moves()) heartbeat_.report_move(*move);
}

void MoveLog::explain(Order& order, const Plan& plan) const {
  const PlacementDecision* decision = destination_in(plan, order.resource);
  const bool arrives = is_arrival(order.resource, order.action);
  if (decision == nullptr || !decision->node || (!arrives && !is_departure(order.action))) return;
  const ClusterConfig& config = config_.committed();
  const std::vector<ObjectId> members = with_its_group(config, order.resource);
  if (const auto next = std::ranges::find(members, order.resource); arrives && next != members.end()) {
    const PlacementDecision* follower = next + 1 == members.end() ? nullptr : destination_in(plan, *(next + 1));
    order.completes = follower == nullptr || follower->node != order.node;
  }
  // A group is where its first member is. A stop on another node ends a stray copy, or the other instance.
  const auto place = members.empty() ? places_.end() : places_.find(members.front());
  if (place == places_.end() || place->second.node == decision->node) return;
  if (!arrives && place->second.node != order.node) return;
  const auto known = moves_.find(outermost(config, order.resource));
  const bool goes_on = known != moves_.end() && known->second.to.value_or(*decision->node) == decision->node;
  order.move = goes_on ? known->second.reason
                       : reason_to_leave(config, state_, plan, order.resource, place->second.node,
                                         events_.recent_trigger(order.resource));
  // The agent of a failed primary withdraws its score, and the plan knows only that.
  if (order.move->cause == MoveCause::rule && place->second.has_failed)
    order.move = {MoveCause::failure,
                  fmt::format("{} failed on {}; {}", place->first, name_of(place->second.node), order.move->text)};
  order.move->text = escape_line(order.move->text, MoveReason::text_length - 3);  // "..." may follow
}

void MoveLog::ordered(const Order& order) {
  const auto place = places_.find(order.resource);
  if (is_departure(order.action) && place != places_.end() && place->second.node == order.node)
    place->second.away_since = place->second.away_since.value_or(now());
  if (!order.move && moves_.empty()) return;
  const ObjectId service = outermost(config_.committed(), order.resource);
  const bool arrives = is_arrival(order.resource, order.action);
  if (order.move && (!arrives || moves_[service].to != order.node))
    moves_[service] = {*order.move, arrives ? std::optional{order.node} : std::nullopt};
  const auto move = moves_.find(service);
  if (!arrives || move == moves_.end()) return;
  if (move->second.to != order.node) {
    moves_.erase(move);  // the service starts again where it was
  } else if (order.completes) {
    move->second.last = order.resource;
  }
}

bool MoveLog::is_completed_by(const Move& move, const ObjectId& started) const {
  const Group* group = config_.committed().group_of(started);
  if (group == nullptr || is_ordered(*group)) return move.last == started;
  for (const ObjectId& member : chained_members(config_.committed(), *group)) {
    const ResourceOnNode* on = state_.find(member, *move.to);
    if (on == nullptr || on->activity != Activity::running || on->pending) return false;
    if (member == move.last) return true;
  }
  return false;
}

void MoveLog::ended(NodeId node, const OpResult& result) {
  const ResourceOnNode* on = state_.find(result.resource, node);
  if (on == nullptr || result.outcome.status == OpStatus::voided) return;
  const auto move = moves_.empty() ? moves_.end() : moves_.find(outermost(config_.committed(), result.resource));
  if (move != moves_.end() && move->second.to == node && is_arrival(result.resource, result.action) &&
      result.outcome.status != OpStatus::cancelled) {
    const bool started = result.outcome.status == OpStatus::done && result.outcome.exit_code == 0;
    if (!started || is_completed_by(move->second, result.resource)) {
      record(node, move->first, move->second.reason, result, started);
      moves_.erase(move);
    }
    if (!started) places_[result.resource].node = node;  // so that its return is a move, and a retry is none
  } else if (move != moves_.end() && !move->second.to && result.action == Action::probe &&
             on->activity == Activity::running) {
    moves_.erase(move);  // the move was given up; otherwise the next order states its reason again
  }
  update_place(node, result, *on);
}

void MoveLog::update_place(NodeId node, const OpResult& result, const ResourceOnNode& on) {
  const auto place = places_.find(result.resource);
  const bool is_there = place != places_.end() && place->second.node == node;
  if (!is_there || !is_departure(result.action)) {
    const bool is_healthy = on.activity == Activity::running && on.promotion != Promotion::failed;
    if (is_there && !is_healthy && result.action == Action::monitor && !place->second.has_ended)
      place->second.has_failed = true;
    return learn_place(result.resource, state_.resources.at(result.resource));
  }
  place->second.has_ended = result.action == Action::demote ? on.promotion == Promotion::none : !on.may_run;
  // After a stop on purpose, the next start is a first start.
  const ClusterConfig& config = config_.committed();
  const Primitive* primitive = config.primitive(result.resource);
  if (primitive != nullptr && !on.may_run &&
      (resource_options(config, *primitive).stopped || cluster_options(config).stop_all_resources))
    places_.erase(place);
}

void MoveLog::learn_place(const ObjectId& id, const ResourceState& resource) {
  const bool by_role = resource.cloned && is_promotable(config_.committed(), id);
  const auto is_active = [&](const auto& on) {
    return by_role ? on.second.promotion == Promotion::promoted : on.second.activity == Activity::running;
  };
  if (std::ranges::count_if(resource.on, is_active) != 1) return;
  const auto& [node, on] = *std::ranges::find_if(resource.on, is_active);
  if (!on.pending || !places_.contains(id)) places_[id] = {node};
}

void MoveLog::record(NodeId node, const ObjectId& service, const MoveReason& reason, const OpResult& result,
                     bool started) {
  for (const MoveRecord* earlier : events_.moves()) sequence_ = std::max(sequence_, earlier->sequence);
  ++sequence_;
  if (node != self()) return;
  MoveRecord made{sequence_,           service, node, name_of(config_.peer().value_or(node)), name_of(node), reason,
                  step_.wall().unix_ms};
  made.started = started;
  if (const auto place = places_.find(result.resource); started && place != places_.end() && place->second.away_since)
    made.away_ms = result.action == Action::migrate_from ? 0 : (now() - *place->second.away_since) / 1ms;
  events_.moved(made);
  if (peer_is_told_) heartbeat_.report_move(made);
}

void MoveLog::receive(const std::vector<MoveRecord>& records) {
  for (const MoveRecord& record : records) {
    const std::vector<const MoveRecord*> known = events_.moves();
    const auto newer = std::ranges::count_if(known, [&](const MoveRecord* one) { return one->key() > record.key(); });
    const bool is_known = std::ranges::count(known, record.key(), &MoveRecord::key) > 0;
    if (!is_known && std::cmp_less(newer, MoveRecord::kept)) events_.moved(record);
  }
}

/// A service that was already leaving keeps its reason, and the node's end is added to it.
void MoveLog::node_ended(NodeId node, const MoveReason& reason) {
  std::set<ObjectId> services;
  for (auto& [id, place] : places_) {
    if (place.node != node || std::exchange(place.has_ended, true)) continue;
    const Instant silent = events_.silent_since(node).value_or(now());
    place.away_since = std::min(place.away_since.value_or(silent), silent);
    services.insert(outermost(config_.committed(), id));
  }
  for (const ObjectId& service : services) {
    const auto [move, is_new] = moves_.try_emplace(service, Move{reason});
    if (move->second.to == node) {
      move->second = {reason};
    } else if (!is_new) {
      move->second.reason.text += "; then " + reason.text;
    }
  }
}

void MoveLog::on_peer_down(const Evidence& evidence) {
  if (evidence.kind == EvidenceKind::clean_leave || evidence.kind == EvidenceKind::new_boot) return;
  const std::string why = events_.fencing_reason(evidence.node);
  std::string text = why.empty() ? " was fenced" : fmt::format(" was fenced ({})", why);
  if (evidence.kind == EvidenceKind::administrator) text = " was lost, and an administrator confirmed that it is off";
  if (evidence.kind == EvidenceKind::fencing_disabled) text = " was lost while fencing was disabled";
  node_ended(evidence.node, {MoveCause::fencing, name_of(evidence.node) + text});
}

void MoveLog::on_new_epoch() {
  peer_is_told_ = false;
  for (const auto& [id, resource] : state_.resources) learn_place(id, resource);
}

void MoveLog::on_config_changed() {
  std::erase_if(places_, [this](const auto& place) { return !state_.resources.contains(place.first); });
  std::erase_if(moves_, [this](const auto& move) { return primitives_of(config_.committed(), move.first).empty(); });
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// What `duet events` tells, and which event follows from which: a node is lost, so it is fenced, so its resources start
// here. Told where it becomes known; no decision reads any of it.
#include <algorithm>

#include "core/node/impl.hpp"

namespace duet {

namespace {

/// A monitor that a hint has begun has ended by then, as a rule.
constexpr Duration hint_counts = 1min;

EventAction event_action(Action action) {
  if (action == Action::start) return EventAction::start;
  if (action == Action::stop) return EventAction::stop;
  return action == Action::probe ? EventAction::probe : EventAction::monitor;
}

EventStep event_step(const EventFacts& facts) {
  const bool done = facts.result == EventResult::ok || facts.result == EventResult::unverified;
  if (facts.action == EventAction::fence && facts.result == EventResult::requested) return EventStep::to_be_fenced;
  if (!done) return EventStep::other;
  if (facts.action == EventAction::start) return EventStep::started;
  if (facts.action == EventAction::stop) return EventStep::stopped;
  if (facts.action == EventAction::join) return EventStep::joined;
  return facts.action == EventAction::fence ? EventStep::fenced : EventStep::other;
}

EventFacts evidence_facts(const Evidence& evidence) {
  if (evidence.kind == EvidenceKind::administrator) return {EventAction::confirm, EventResult::ok, evidence.detail};
  const bool assumed = evidence.kind == EvidenceKind::fencing_disabled;
  return {EventAction::down, assumed ? EventResult::unverified : EventResult::ok};
}

EventFacts fencing_facts(const FencerNote& note) {
  const auto facts = [&](EventAction action, EventResult result) {
    return EventFacts{.action = action, .result = result, .detail = note.text, .fence_action = note.request.action};
  };
  const EventResult of_agent = note.ok ? EventResult::ok : EventResult::failed;
  switch (note.kind) {
    case FencerNote::Kind::cause:
      return facts(EventAction::fence, EventResult::requested);
    case FencerNote::Kind::delay:
      return facts(EventAction::fence, EventResult::delayed);
    case FencerNote::Kind::dispatch:
      return facts(EventAction::power_off, EventResult::requested);
    case FencerNote::Kind::device_result:
      if (note.step != "status") return facts(EventAction::power_off, of_agent);
      return facts(EventAction::power_status, note.ok ? EventResult::ok : EventResult::unverified);
    case FencerNote::Kind::done:
      return facts(EventAction::fence, note.verified ? EventResult::ok : EventResult::unverified);
    case FencerNote::Kind::failed:
      return facts(EventAction::fence, EventResult::failed);
    case FencerNote::Kind::cancelled:
      return facts(EventAction::fence, EventResult::cancelled);
    case FencerNote::Kind::switched_on:
      return facts(EventAction::power_on, of_agent);
  }
  return facts(EventAction::fence, of_agent);
}

}  // namespace

std::uint64_t NodeCore::Impl::tell(ClusterEvent event, EventFacts facts) {
  event.unix_ms = wall_.unix_ms;
  event.text = event_text(facts);
  event.step = event_step(facts);
  event.facts = std::move(facts);
  ++generation_;  // who follows the events waits for it
  return timeline_.add(std::move(event));
}

void NodeCore::Impl::tell_turn(ClusterEvent event, EventFacts facts) {
  story_.turn = tell(std::move(event), std::move(facts));
}

/// How long corosync has heard nothing of a node that it gives up now: token and consensus time-out. They may have been
/// changed since they were read, so what is known for certain bounds it: the node's last message, and the first own one
/// that did not come back because the token was lost.
Duration NodeCore::Impl::silence_of(NodeId lost) const {
  Duration silence = transport_.gives_up_after;
  if (const auto heard = heard_.find(lost); heard != heard_.end()) silence = std::min(silence, now_ - heard->second);
  return tick_out_ ? std::max(silence, now_ - tick_out_->second) : silence;
}

void NodeCore::Impl::tell_lost(NodeId node, bool machine, const std::string& why) {
  const std::int64_t took = machine ? silence_of(node) / 1ms : 0;
  NodeStory& story = story_.nodes[node];
  // A node that is switched off because somebody asked for it is lost for that reason; a machine after its duetd.
  const std::uint64_t cause = story.fencing != 0 ? story.fencing : story.lost;
  story.lost = tell({.cause = cause, .took_ms = took, .kind = EventKind::node, .node = node},
                    machine ? EventFacts{EventAction::membership, EventResult::lost}
                            : EventFacts{EventAction::daemon, EventResult::lost, why});
}

void NodeCore::Impl::tell_joined(NodeId node) {
  story_.nodes[node] = {};
  tell_turn({.kind = EventKind::node, .node = node}, {EventAction::join, EventResult::ok});
}

void NodeCore::Impl::tell_left(NodeId node) {
  tell({.cause = story_.nodes[node].lost, .kind = EventKind::node, .node = node},
       {EventAction::leave, EventResult::ok});
}

void NodeCore::Impl::tell_evidence(const Evidence& evidence) {
  const NodeStory& story = story_.nodes[evidence.node];
  const bool fenced = evidence.kind == EvidenceKind::fenced;
  tell_turn({.cause = fenced ? story.fencing : story.lost, .kind = EventKind::fencing, .node = evidence.node},
            evidence_facts(evidence));
}

void NodeCore::Impl::tell_fencing(const FencerNote& note) {
  NodeStory& story = story_.nodes[note.request.target];
  const CauseKind kind = note.request.cause;
  if (note.kind == FencerNote::Kind::dispatch) return;  // the device's answer tells it, with its duration
  const bool first = note.kind == FencerNote::Kind::cause;
  const bool of_device = !first && note.kind != FencerNote::Kind::delay && note.kind != FencerNote::Kind::cancelled;
  // What the node's own state demands follows from what was told last: a failed stop, somebody's word.
  const bool demanded =
      kind == CauseKind::stop_failed || kind == CauseKind::resource_rule || kind == CauseKind::administrator;
  ClusterEvent event{.cause = !first     ? story.fencing
                              : demanded ? story_.turn
                                         : story.lost,
                     .took_ms = note.took / 1ms,
                     .kind = EventKind::fencing,
                     .node = note.request.target,
                     .subject = of_device ? note.device : ObjectId{}};
  EventFacts facts = fencing_facts(note);
  event.text = event_text(facts);
  if (first) event.reason = kind == CauseKind::lost ? "unreachable" : note.text;
  if (note.attempt > 1 && timeline_.has(event)) return;  // it is tried for ever, each failure is told once
  const std::uint64_t number = tell(std::move(event), std::move(facts));
  if (first) story.fencing = number;
}

void NodeCore::Impl::tell_order(const Order& order) {
  story_.orders[{order.resource, order.node}] = story_.turn;
}

/// Monitors and probes that find what was expected are no news.
void NodeCore::Impl::tell_outcome(NodeId node, const OpResult& result, const FailureEffect& effect) {
  ClusterEvent event{
      .took_ms = result.outcome.took_ms, .kind = EventKind::resource, .node = node, .subject = result.resource};
  EventFacts facts{.action = event_action(result.action),
                   .result = EventResult::ok,
                   .detail = result.outcome.reason,
                   .status = result.outcome.status,
                   .exit_code = result.outcome.exit_code,
                   .interval = result.interval};
  if (result.id.valid()) {
    const auto order = story_.orders.extract({result.resource, node});
    event.cause = order ? order.mapped() : story_.turn;
  }
  const bool looked = result.action == Action::monitor || result.action == Action::probe;
  if (effect.unavailable) {
    facts.result = EventResult::unavailable;
    tell(std::move(event), std::move(facts));
    return;
  }
  if (!effect.failure) {
    const bool news = result.action != Action::monitor && !(looked && effect.activity != Activity::running);
    if (news) tell(std::move(event), std::move(facts));
    return;
  }
  facts.result = EventResult::failed;
  const auto hint = story_.hints.find(result.resource);
  if (node == identity_.id && looked && hint != story_.hints.end()) event.cause = hint->second.first;
  tell_turn(std::move(event), std::move(facts));
}

void NodeCore::Impl::tell_hint(const ResourceHint& hint) {
  std::erase_if(story_.hints, [this](const auto& item) { return now_ - item.second.second > hint_counts; });
  const std::uint64_t number = tell({.kind = EventKind::resource, .node = identity_.id, .subject = hint.resource},
                                    {EventAction::check, EventResult::requested, hint.what});
  story_.hints[hint.resource] = {number, now_};
}

/// Of an action: who wants what. Commits have their own line.
void NodeCore::Impl::tell_request(NodeId origin, const AdminRequest& request) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  const bool fences = action != nullptr && std::holds_alternative<FenceNode>(*action);
  tell_turn({.kind = fences ? EventKind::fencing : EventKind::configuration, .node = origin},
            {.action = EventAction::request,
             .result = EventResult::requested,
             .detail = request.command,
             .author = request.author});
}

}  // namespace duet

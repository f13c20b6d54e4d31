// SPDX-License-Identifier: Apache-2.0
// What `duet events` tells, and which event follows from which: a node is lost, so it is fenced, so its resources start
// here. Told where it becomes known; no decision reads any of it.
#include <fmt/core.h>

#include <algorithm>

#include "core/message/ipc_compat.hpp"
#include "core/model/outcome_text.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {

/// A monitor that a hint has begun has ended by then, as a rule.
constexpr Duration hint_counts = 1min;

std::string failure_text(const OpOutcome& outcome) {
  const std::string reason = outcome.reason.empty() ? "" : fmt::format(" ({})", outcome.reason);
  if (outcome.status == OpStatus::timed_out) return "timed out" + reason;
  if (outcome.status != OpStatus::done) return fmt::format("{}{}", to_string(outcome.status), reason);
  const auto words = exit_code_text(outcome.exit_code);
  return (words ? std::string{*words} : fmt::format("exit code {}", outcome.exit_code)) + reason;
}

std::string_view success_text(Action action) {
  if (action == Action::start) return started_event_text;
  return action == Action::stop ? stopped_event_text : "found running";
}

EventStep success_step(Action action) {
  if (action == Action::start) return EventStep::started;
  return action == Action::stop ? EventStep::stopped : EventStep::other;
}

std::string down_text(const Evidence& evidence) {
  const std::string consequence = ": its resources may start here";
  if (evidence.kind == EvidenceKind::administrator) return "down, " + evidence.detail + consequence;
  if (evidence.kind == EvidenceKind::fencing_disabled) return "assumed down because fencing is disabled" + consequence;
  return "known to be down" + consequence;
}

std::string fencing_text(const FencerNote& note) {
  switch (note.kind) {
    case FencerNote::Kind::cause:
      return to_be_fenced_event_prefix + note.text;
    case FencerNote::Kind::delay:
      return note.text;
    case FencerNote::Kind::dispatch:
      return "is being powered off";
    case FencerNote::Kind::device_result:
      if (note.step == "status") return "power state: " + note.text;
      return note.ok ? "powered off" : "not powered off: " + note.text;
    case FencerNote::Kind::done:
      return note.verified ? fenced_event_text : "fenced: " + note.text;
    case FencerNote::Kind::failed:
      return fmt::format("fencing failed: {}; retrying", note.text);
    case FencerNote::Kind::cancelled:
      return "fencing cancelled: " + note.text;
    case FencerNote::Kind::switched_on:
      return note.ok ? "powered on again" : "not powered on again: " + note.text;
  }
  return note.text;
}

}  // namespace

std::uint64_t NodeCore::Impl::tell(ClusterEvent event) {
  event.unix_ms = wall_.unix_ms;
  if (!event.step) event.step = EventStep::other;
  ++generation_;  // who follows the events waits for it
  return timeline_.add(std::move(event));
}

void NodeCore::Impl::tell_turn(ClusterEvent event) {
  story_.turn = tell(std::move(event));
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
  const std::string text = machine ? "lost: it no longer responds to corosync" : why;
  const std::int64_t took = machine ? silence_of(node) / 1ms : 0;
  NodeStory& story = story_.nodes[node];
  // A node that is switched off because somebody asked for it is lost for that reason; a machine after its duetd.
  const std::uint64_t cause = story.fencing != 0 ? story.fencing : story.lost;
  story.lost = tell({.cause = cause, .took_ms = took, .kind = EventKind::node, .node = node, .text = text});
}

void NodeCore::Impl::tell_joined(NodeId node) {
  story_.nodes[node] = {};
  tell_turn({.kind = EventKind::node, .node = node, .text = joined_event_text, .step = EventStep::joined});
}

void NodeCore::Impl::tell_left(NodeId node) {
  tell({.cause = story_.nodes[node].lost, .kind = EventKind::node, .node = node, .text = "left cleanly"});
}

void NodeCore::Impl::tell_evidence(const Evidence& evidence) {
  const NodeStory& story = story_.nodes[evidence.node];
  const bool fenced = evidence.kind == EvidenceKind::fenced;
  tell_turn({.cause = fenced ? story.fencing : story.lost,
             .kind = EventKind::fencing,
             .node = evidence.node,
             .text = down_text(evidence)});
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
                     .subject = of_device ? note.device : ObjectId{},
                     .text = fencing_text(note)};
  if (note.kind == FencerNote::Kind::done) event.step = EventStep::fenced;
  if (first) {
    event.step = EventStep::to_be_fenced;
    event.reason = kind == CauseKind::lost ? "unreachable" : note.text;
  }
  if (note.attempt > 1 && timeline_.has(event)) return;  // it is tried for ever, each failure is told once
  const std::uint64_t number = tell(std::move(event));
  if (first) story.fencing = number;
}

void NodeCore::Impl::tell_order(const Order& order) {
  story_.orders[{order.resource, order.node}] = story_.turn;
}

/// Monitors and probes that find what was expected are no news.
void NodeCore::Impl::tell_outcome(NodeId node, const OpResult& result, const FailureEffect& effect) {
  ClusterEvent event{.took_ms = result.outcome.took_ms,
                     .kind = EventKind::resource,
                     .node = node,
                     .subject = result.resource,
                     .text = std::string{success_text(result.action)}};
  if (result.id.valid()) {
    const auto order = story_.orders.extract({result.resource, node});
    event.cause = order ? order.mapped() : story_.turn;
  }
  const bool looked = result.action == Action::monitor || result.action == Action::probe;
  if (effect.unavailable) {
    event.text = "cannot run there: " + failure_text(result.outcome);
    tell(std::move(event));
    return;
  }
  if (!effect.failure) {
    event.step = success_step(result.action);
    if (result.action != Action::monitor && !(looked && effect.activity != Activity::running)) tell(std::move(event));
    return;
  }
  event.text = fmt::format("{} failed: {}", agent_action(result.action), failure_text(result.outcome));
  const auto hint = story_.hints.find(result.resource);
  if (node == identity_.id && looked && hint != story_.hints.end()) event.cause = hint->second.first;
  tell_turn(std::move(event));
}

void NodeCore::Impl::tell_hint(const ResourceHint& hint) {
  std::erase_if(story_.hints, [this](const auto& item) { return now_ - item.second.second > hint_counts; });
  const std::uint64_t number = tell(
      {.kind = EventKind::resource, .node = identity_.id, .subject = hint.resource, .text = hint.what + ": checking"});
  story_.hints[hint.resource] = {number, now_};
}

/// Of an action: who wants what. Commits have their own line.
void NodeCore::Impl::tell_request(NodeId origin, const AdminRequest& request) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  const bool fences = action != nullptr && std::holds_alternative<FenceNode>(*action);
  tell_turn({.kind = fences ? EventKind::fencing : EventKind::configuration,
             .node = origin,
             .text = fmt::format("{} requested: {}", request.author, request.command)});
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See story.hpp.
#include "core/node/services/story.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/model/config/ties.hpp"

namespace duet::node {

namespace {

/// A monitor that a hint has triggered has usually ended by then.
constexpr Duration hint_counts = 1min;
/// The policy acts on a trigger at once, unless it waits for a probe or a dampened attribute.
constexpr Duration trigger_counts = 10s;

EventAction event_action(Action action) {
  if (action == Action::start) return EventAction::start;
  if (action == Action::stop) return EventAction::stop;
  if (action == Action::promote) return EventAction::promote;
  if (action == Action::demote) return EventAction::demote;
  if (action == Action::migrate_to) return EventAction::migrate_to;
  if (action == Action::migrate_from) return EventAction::migrate_from;
  if (action == Action::reload) return EventAction::reload;
  return action == Action::probe ? EventAction::probe : EventAction::monitor;
}

EventStep event_step(const EventFacts& facts) {
  const bool done = facts.result == EventResult::ok || facts.result == EventResult::unverified;
  if (facts.action == EventAction::fence && facts.result == EventResult::requested) return EventStep::to_be_fenced;
  if (!done) return EventStep::other;
  if (facts.action == EventAction::start || facts.action == EventAction::migrate_from) return EventStep::started;
  if (facts.action == EventAction::stop) return EventStep::stopped;
  if (facts.action == EventAction::join) return EventStep::joined;
  return facts.action == EventAction::fence ? EventStep::fenced : EventStep::other;
}

EventFacts evidence_facts(const Evidence& evidence) {
  if (evidence.kind == EvidenceKind::administrator) return {EventAction::confirm, EventResult::ok, evidence.detail};
  const bool assumed = evidence.kind == EvidenceKind::fencing_disabled;
  return {EventAction::down, assumed ? EventResult::unverified : EventResult::ok};
}

/// Readers see events, so the `why` of an error stays out: it may quote a file. A reboot reads no file, and its
/// `what` only says how the nodes were left.
EventFacts job_facts(const PlannedJob& job) {
  EventFacts facts{.action = action_of(job.kind), .result = EventResult::lost, .author = job.author};
  const char* end = job.state == PlannedJob::State::unheard ? "has no known outcome" : "was interrupted";
  if (job.state == PlannedJob::State::succeeded) std::tie(facts.result, end) = std::pair{EventResult::ok, "succeeded"};
  if (job.state == PlannedJob::State::failed) std::tie(facts.result, end) = std::pair{EventResult::failed, "failed"};
  const std::string& more = job.error ? job.error->what : job.summary;
  facts.detail = vouched(formatted("{} {}{}{}", job.title, end, more.empty() ? "" : ": ", more));
  if (job.kind == PlannedJob::Kind::reboot && job.error && !job.error->why.empty())
    facts.detail += worded(": {}", quotation(job.error->why).escaped(200));
  return facts;
}

EventFacts fencing_facts(const FencerNote& note) {
  const auto facts = [&](EventAction action, EventResult result) {
    return EventFacts{
        .action = action,
        .result = result,
        .detail = note.text,
        .fence_action = note.request.action,
        .is_final = note.kind == FencerNote::Kind::failed && note.request.cause == CauseKind::administrator};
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

std::uint64_t EventLog::record(ClusterEvent event, EventFacts facts) {
  event.unix_ms = step_.wall().unix_ms;
  event.text = event_text(facts);
  event.step = event_step(facts);
  event.facts = std::move(facts);
  step_.status_changed();
  return timeline_.add(std::move(event));
}

void EventLog::record_trigger(ClusterEvent event, EventFacts facts, const std::optional<std::set<ObjectId>>& affected) {
  trigger_ = record(std::move(event), std::move(facts));
  if (!affected) return make_general_trigger(trigger_);
  for (const ObjectId& id : *affected) own_triggers_[id] = {trigger_, step_.now()};
}

void EventLog::make_general_trigger(std::uint64_t number) {
  general_trigger_ = {number, step_.now()};
  own_triggers_.clear();
}

std::uint32_t EventLog::failed_fencings(NodeId node) const {
  return nodes_.contains(node) ? nodes_.at(node).failed_fencings : 0;
}

std::uint64_t EventLog::trigger_of(const ObjectId& resource) const {
  return last_trigger(resource).number;
}

const EventLog::Trigger& EventLog::last_trigger(const ObjectId& resource) const {
  const auto own = own_triggers_.find(resource);
  return own == own_triggers_.end() ? general_trigger_ : own->second;
}

void EventLog::machine_lost(NodeId node, Duration silence) {
  lost(node, silence, {EventAction::membership, EventResult::lost});
}

void EventLog::daemon_lost(NodeId node, const std::string& why) {
  lost(node, Duration{0}, {EventAction::daemon, EventResult::lost, why});
}

/// A node that is being fenced is lost for that reason, and the loss of a machine follows from that of its duetd.
void EventLog::lost(NodeId node, Duration took, EventFacts facts) {
  NodeEvents& earlier = nodes_[node];
  const std::uint64_t cause = earlier.fencing != 0 ? earlier.fencing : earlier.lost;
  earlier.lost =
      record({.cause = cause, .took_ms = took / 1ms, .kind = EventKind::node, .node = node}, std::move(facts));
  make_general_trigger(earlier.lost);  // a stateless service starts without evidence
}

void EventLog::reported_off(NodeId node, Duration took, const std::string& text) {
  nodes_[node].lost = record({.took_ms = took / 1ms, .kind = EventKind::node, .node = node},
                             {EventAction::power, EventResult::lost, text});
}

void EventLog::joined(NodeId node, const std::vector<NodeId>& members) {
  for (const NodeId member : members) nodes_.erase(member);
  record_trigger({.kind = EventKind::node, .node = node}, {EventAction::join, EventResult::ok});
}

void EventLog::leaving(NodeId node) {
  record_trigger({.kind = EventKind::node, .node = node}, {EventAction::leave, EventResult::requested});
  nodes_[node].lost = trigger_;
}

void EventLog::left(NodeId node) {
  record({.cause = nodes_[node].lost, .kind = EventKind::node, .node = node}, {EventAction::leave, EventResult::ok});
}

void EventLog::evidence(const Evidence& evidence) {
  const NodeEvents& earlier = nodes_[evidence.node];
  const std::uint64_t cause = evidence.kind == EvidenceKind::fenced ? earlier.fencing : earlier.lost;
  record_trigger({.cause = cause, .kind = EventKind::fencing, .node = evidence.node}, evidence_facts(evidence));
}

void EventLog::fencing(const FencerNote& note, const std::string& target_name) {
  NodeEvents& earlier = nodes_[note.request.target];
  const CauseKind kind = note.request.cause;
  if (note.kind == FencerNote::Kind::dispatch) return;  // the device's answer is recorded, with its duration
  const bool first = note.kind == FencerNote::Kind::cause;
  const bool of_device = !first && note.kind != FencerNote::Kind::delay && note.kind != FencerNote::Kind::cancelled;
  // These follow from the last trigger: a failed operation, or an administrator's request.
  const bool demanded =
      kind == CauseKind::stop_failed || kind == CauseKind::resource_rule || kind == CauseKind::administrator;
  const std::uint64_t cause_of_first = demanded ? trigger_ : earlier.lost;
  ClusterEvent event{.cause = first ? cause_of_first : earlier.fencing,
                     .took_ms = note.took / 1ms,
                     .kind = EventKind::fencing,
                     .node = note.request.target,
                     .subject = of_device ? note.device : ObjectId{}};
  EventFacts facts = fencing_facts(note);
  if (note.kind == FencerNote::Kind::failed) ++earlier.failed_fencings;
  // The event's line begins with the name of the target, so "the other node" would read as this one.
  const auto naming_target = [&](std::string text) {
    constexpr std::string_view target_words = "the other node";
    const std::size_t at = text.find(target_words);
    return at == std::string::npos ? text : text.replace(at, target_words.size(), target_name);
  };
  if (note.kind == FencerNote::Kind::delay) facts.detail = facts.detail.reworded(naming_target);
  event.text = event_text(facts);
  if (first) event.reason = kind == CauseKind::lost ? worded("unreachable") : note.text;
  if (note.attempt > 1 && timeline_.has(event)) return;  // fencing is retried without end; each failure shows once
  const std::uint64_t number = record(std::move(event), std::move(facts));
  if (first) std::tie(earlier.fencing, fencing_cause_) = std::pair{number, kind};
}

void EventLog::ordered(const Order& order) {
  orders_[{order.resource, order.node}] = trigger_of(order.resource);
}

/// Monitors and probes that find what was expected are not recorded.
void EventLog::outcome(const ClusterConfig& config, NodeId node, const OpResult& result, const FailureEffect& effect) {
  ClusterEvent event{
      .took_ms = result.outcome.took_ms, .kind = EventKind::resource, .node = node, .subject = result.resource};
  EventFacts facts{.action = event_action(result.action),
                   .result = EventResult::ok,
                   .detail = result.outcome.reason,
                   .status = result.outcome.status,
                   .exit_code = result.outcome.exit_code,
                   .interval = result.interval,
                   .promoted_role = effect.promoted_expected};
  if (result.id.valid()) {
    const auto order = orders_.extract({result.resource, node});
    event.cause = order ? order.mapped() : trigger_of(result.resource);
  }
  const bool looked = result.action == Action::monitor || result.action == Action::probe;
  if (effect.unavailable) {
    facts.result = EventResult::unavailable;
    record(std::move(event), std::move(facts));
    return;
  }
  if (!effect.failure) {
    const bool news = result.action != Action::monitor && !(looked && effect.activity != Activity::running);
    if (news && !effect.reload_refused) record(std::move(event), std::move(facts));
    return;
  }
  facts.result = EventResult::failed;
  const auto hinted = hints_.find(result.resource);
  if (node == step_.identity().id && looked && hinted != hints_.end()) event.cause = hinted->second.first;
  if (effect.on_fail == OnFail::standby) return record_trigger(std::move(event), std::move(facts));
  record_trigger(std::move(event), std::move(facts), related_primitives(config, {result.resource}));
}

void EventLog::hint(const ResourceHint& hint) {
  std::erase_if(hints_, [this](const auto& item) { return step_.now() - item.second.second > hint_counts; });
  const std::uint64_t number =
      record({.kind = EventKind::resource, .node = step_.identity().id, .subject = hint.resource},
             {EventAction::check, EventResult::requested, hint.what});
  hints_[hint.resource] = {number, step_.now()};
}

void EventLog::request(const ClusterConfig& config, NodeId origin, const AdminRequest& request) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  const bool fences = action != nullptr && std::holds_alternative<FenceNode>(*action);
  std::optional<std::set<ObjectId>> affected;
  if (const auto* move = std::get_if<MoveResource>(action)) affected = related_primitives(config, {move->id});
  if (const auto* cleanup = std::get_if<CleanupResource>(action); cleanup != nullptr && cleanup->id)
    affected = related_primitives(config, {*cleanup->id});
  record_trigger({.kind = fences ? EventKind::fencing : EventKind::configuration, .node = origin},
                 {.action = EventAction::request,
                  .result = EventResult::requested,
                  .detail = request.command,
                  .author = request.author},
                 affected);
}

void EventLog::resource_deleted(const ObjectId& resource) {
  own_triggers_.erase(resource);
  std::erase_if(orders_, [&](const auto& order) { return order.first.first == resource; });
}

void EventLog::outage(const OutageRecord& outage, std::optional<NodeId> node) {
  using enum EventResult;
  constexpr std::array results{failed, ok, ok, lost};  // by OutageRecord::State
  record(
      {.kind = outage.service.empty() ? EventKind::node : EventKind::resource, .node = node, .subject = outage.service},
      {.action = move_of(outage) ? EventAction::move : EventAction::outage,
       .result = outage.is_withdrawn ? cancelled : results.at(std::to_underlying(outage.state)),
       .outage = outage});
}

void EventLog::jobs_reported(const JobList& report) {
  const std::string shown = running_job(step_.now()).value_or(PlannedJob{}).title;
  job_.reset();
  job_reported_ = step_.now();
  for (const PlannedJob& job : report.jobs) {
    if (job.is_running()) {
      job_ = job;
      continue;
    }
    // The event has the job's own time, because a node that was off learns of it later. So a repetition shows, too.
    const EventFacts facts = job_facts(job);
    const auto is_same = [&](const ClusterEvent& event) {
      return event.unix_ms == job.ended_ms && event.facts && event.facts->action == facts.action;
    };
    if (std::ranges::any_of(timeline_.after(0), is_same)) continue;
    timeline_.add({.unix_ms = job.ended_ms,
                   .kind = EventKind::configuration,
                   .text = event_text(facts),
                   .step = EventStep::other,
                   .facts = facts});
    step_.status_changed();
  }
  if (job_.value_or(PlannedJob{}).title != shown) step_.status_changed();
}

std::optional<PlannedJob> EventLog::running_job(Instant now) const {
  return job_ && now - job_reported_ < PlannedJob::lease ? job_ : std::nullopt;
}

const ClusterEvent* EventLog::recent_trigger(const ObjectId& resource) const {
  const Trigger& trigger = last_trigger(resource);
  return step_.now() - trigger.at <= trigger_counts ? timeline_.find(trigger.number) : nullptr;
}

void EventLog::add_use(ResourceUse& use) const {
  use.causes += orders_.size();
  use.events += timeline_.size();
}

}  // namespace duet::node

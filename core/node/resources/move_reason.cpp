// SPDX-License-Identifier: Apache-2.0
// See move_reason.hpp.
#include "core/node/resources/move_reason.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/policy/trouble.hpp"

namespace duet::node {

namespace {

struct RootReason {
  ObjectId resource;
  Why why;
};

bool is_among(Reason reason, std::initializer_list<Reason> reasons) {
  return std::ranges::contains(reasons, reason);
}

bool only_follows(const Why& why) {
  return is_among(why.reason, {Reason::group, Reason::order, Reason::colocation, Reason::instance, Reason::only_node});
}

std::optional<RootReason> ban_among(const Plan& plan, const std::vector<ObjectId>& resources, NodeId from) {
  for (const ObjectId& id : resources) {
    for (const auto* decisions : {&plan.placement, &plan.promotion}) {
      const auto decision = decisions->find(id);
      // A resource that runs nowhere has pulled no other away.
      if (decision == decisions->end() || !decision->second.node || !decision->second.verdicts.contains(from)) continue;
      const NodeVerdict& verdict = decision->second.verdicts.at(from);
      const auto ban = std::ranges::find_if_not(verdict.why, only_follows);
      if (!verdict.allowed && ban != verdict.why.end()) return RootReason{id, *ban};
    }
  }
  return std::nullopt;
}

/// Looks at the resource's own group first, because finding the related resources takes time in a large configuration.
RootReason root_reason(const ClusterConfig& config, const Plan& plan, const ObjectId& resource, NodeId from) {
  const std::vector<ObjectId> group = with_its_group(config, resource);
  if (auto ban = ban_among(plan, group, from)) return *ban;
  const Why& choice = destination_in(plan, resource)->why;
  if (!only_follows(choice) && choice.reason != Reason::company) return {resource, choice};
  const std::set<ObjectId> together = moving_together(config, resource);
  if (auto ban = ban_among(plan, {together.begin(), together.end()}, from)) return *ban;
  for (const ObjectId& id : together) {
    const PlacementDecision* other = destination_in(plan, id);
    if (other != nullptr && other->node && other->node != from && !only_follows(other->why)) return {id, other->why};
  }
  // The resource may need the instance of a clone, or avoid another resource.
  std::vector<ObjectId> clones;
  std::ranges::copy_if(related_primitives(config, {resource}), std::back_inserter(clones),
                       [&](const ObjectId& id) { return config.clone_around(id) != nullptr; });
  if (auto ban = ban_among(plan, clones, from)) return *ban;
  const auto& verdicts = destination_in(plan, resource)->verdicts;
  return {resource, verdicts.contains(from) && !verdicts.at(from).why.empty() ? verdicts.at(from).why.front() : choice};
}

MoveCause cause_of_reason(Reason reason, const NodeState& from) {
  using enum Reason;
  if (is_among(reason, {standby, moved, maintenance})) return MoveCause::command;
  if (is_among(reason, {node_leaving, node_joining, node_absent})) return MoveCause::reboot;
  if (is_among(reason, {node_down, node_unclean, to_be_fenced}))
    return from.evidence && from.evidence->kind == EvidenceKind::clean_leave ? MoveCause::reboot : MoveCause::fencing;
  const bool failed = is_among(reason, {standby_on_fail, unfit, hard_failure, start_failed, migration_threshold,
                                        on_fail_ban, unavailable, caused_fencing, crash_loop, recover, mute_instance});
  return failed ? MoveCause::failure : MoveCause::rule;
}

/// The primitives without which the resource does not run.
std::vector<ObjectId> prerequisites_of(const ClusterConfig& config, const ObjectId& id) {
  std::vector<ObjectId> needed = with_its_group(config, id);
  const ObjectId service = outermost(config, id);
  const auto names_it = [&](const ObjectId& name) { return name == id || name == service; };
  for (const ColocationConstraint& tie : config.colocations) {
    if (tie.score.is_infinity() && names_it(tie.resource)) needed.append_range(primitives_of(config, tie.with));
  }
  for (const OrderConstraint& tie : config.orders) {
    if (tie.kind == OrderKind::mandatory && names_it(tie.then)) needed.append_range(primitives_of(config, tie.first));
  }
  return needed;
}

/// Follows "it starts after X, which is not running" to the resource that has a reason of its own.
RootReason root_of_stop(const ClusterConfig& config, const Plan& plan, const Order& order, const Why& why) {
  std::vector<ObjectId> suspects{order.resource};
  for (std::size_t next = 0; next < suspects.size(); ++next) {
    const ObjectId id = suspects[next];
    for (const auto* decisions : {&plan.placement, &plan.promotion}) {
      const auto found = decisions->find(id);
      if (found == decisions->end() || found->second.node) continue;
      const PlacementDecision& decision = found->second;
      if (!only_follows(decision.why) && decision.why.reason != Reason::no_node) return {id, decision.why};
      if (const auto verdict = decision.verdicts.find(order.node); verdict != decision.verdicts.end()) {
        const auto ban = std::ranges::find_if_not(verdict->second.why, only_follows);
        if (ban != verdict->second.why.end()) return {id, *ban};
      }
      for (ObjectId& needed : prerequisites_of(config, id)) {
        if (!std::ranges::contains(suspects, needed)) suspects.push_back(std::move(needed));
      }
      break;
    }
  }
  return {order.resource, why};
}

bool has_failed_monitor(const ResourceOnNode* on) {
  return on != nullptr && on->needs_stop && !on->failures.empty() && on->failures.back().action == Action::monitor;
}

/// What the resource needs, directly or not, and is being recovered on that node.
std::optional<ObjectId> failed_prerequisite(const ClusterConfig& config, const ClusterState& state,
                                            const Order& order) {
  std::vector<ObjectId> needed{order.resource};
  for (std::size_t next = 0; next < needed.size(); ++next) {
    if (has_failed_monitor(state.find(needed[next], order.node))) return needed[next];
    for (ObjectId& id : prerequisites_of(config, needed[next])) {
      if (!std::ranges::contains(needed, id)) needed.push_back(std::move(id));
    }
  }
  return std::nullopt;
}

/// All from the first quotation of `text` to its last one becomes the fact's quotation.
CauseFact with_words(CauseFact fact, const Sentence& text) {
  const std::string_view shown = text.public_form();
  fact.words = text;
  if (!text.is_attributed()) return std::move(fact).quoting(0);
  if (shown == fact.words) return fact;
  const std::size_t before = std::min(shown.find(Sentence::gap), shown.size());
  const std::size_t last = shown.rfind(Sentence::gap);
  const std::string_view after = last == std::string_view::npos ? "" : shown.substr(last + Sentence::gap.size());
  const std::size_t at = text.starts_with(shown.substr(0, before)) ? before : 0;
  const bool has_rest = text.ends_with(after) && at + after.size() <= text.size();
  return std::move(fact).quoting(at, has_rest ? text.size() - at - after.size() : std::string::npos);
}

CauseFact fact_of_rule(const ObjectId& subject, const std::string& text, const ClusterState& state) {
  return with_words({CauseFact::Kind::rule, subject}, policy::attributed(text, state));
}

std::optional<CauseFact> command_in(const ClusterEvent* trigger) {
  if (trigger == nullptr || !trigger->facts) return std::nullopt;
  const EventFacts& facts = *trigger->facts;
  if (facts.action != EventAction::commit && facts.action != EventAction::request) return std::nullopt;
  return CauseFact{.kind = CauseFact::Kind::command, .words = facts.author, .quotation = facts.detail};
}

}  // namespace

const PlacementDecision* destination_in(const Plan& plan, const ObjectId& resource) {
  if (const auto role = plan.promotion.find(resource); role != plan.promotion.end()) return &role->second;
  const auto placed = plan.placement.find(resource);
  return placed != plan.placement.end() && placed->second.instances.empty() ? &placed->second : nullptr;
}

MoveReason reason_to_leave(const ClusterConfig& config, const ClusterState& state, const Plan& plan,
                           const ObjectId& resource, NodeId from, const ClusterEvent* trigger) {
  const auto [subject, why] = root_reason(config, plan, resource, from);
  const MoveCause cause = cause_of_reason(why.reason, state.node(from));
  const ResourceOnNode* on = state.find(subject, from);
  const CauseFact rule = fact_of_rule(cause == MoveCause::failure ? subject : "", why.text, state);
  if (why.reason == Reason::migration_threshold && on != nullptr && !on->failures.empty())
    return MoveReason::of(cause, {rule, fact_of_rule("", policy::describe(on->failures.back()), state)});
  // No event reports a new promotion score, so the last trigger would be unrelated.
  const bool has_trigger = trigger != nullptr && trigger->facts && why.reason != Reason::promotion_score;
  if (!has_trigger || (cause != MoveCause::command && cause != MoveCause::rule)) return MoveReason::of(cause, {rule});
  if (const auto command = command_in(trigger)) return MoveReason::of(MoveCause::command, {rule, *command});
  if (cause == MoveCause::command || why.reason == Reason::tracker) return MoveReason::of(cause, {rule});
  const bool has_failed = is_failure(*trigger) && trigger->node == from;
  return MoveReason::of(has_failed ? MoveCause::failure : cause,
                        {rule, fact_of_event(CauseFact::Kind::just_before, config, *trigger)});
}

MoveReason reason_to_stop(const ClusterConfig& config, const ClusterState& state, const Plan& plan, const Order& order,
                          const Why& why, const ClusterEvent* trigger) {
  using Kind = CauseFact::Kind;
  const NodeState& node = state.node(order.node);
  if (node.leaving) return reason_of_pending(config, state, order.node, order.why, trigger);
  const RootReason root = root_of_stop(config, plan, order, why);
  std::vector<CauseFact> facts;
  // The policy's reason is about one resource, and a command is the cause of the whole incident.
  const auto command = command_in(trigger);
  if (is_among(root.why.reason, {Reason::disabled, Reason::stop_all}))
    facts.push_back({.kind = Kind::disabled, .resource = root.resource, .words = command ? "" : root.why.text});
  if (command) facts.push_back(*command);
  if (!facts.empty()) return MoveReason::of(MoveCause::command, std::move(facts));
  if (const auto failed = only_follows(root.why) ? failed_prerequisite(config, state, order) : std::nullopt)
    return reason_of_failure(config, state, *failed, order.node);
  const MoveCause cause = cause_of_reason(root.why.reason, node);
  return MoveReason::of(cause == MoveCause::failure || cause == MoveCause::command ? cause : MoveCause::rule,
                        {fact_of_rule(root.why.reason == Reason::tracker ? "" : root.resource, root.why.text, state)});
}

MoveReason reason_of_pending(const ClusterConfig& config, const ClusterState& state, NodeId node, const Sentence& why,
                             const ClusterEvent* trigger) {
  if (state.node(node).leaving)
    return MoveReason::of(MoveCause::reboot, {{.kind = CauseFact::Kind::rule,
                                               .words = config.node_name(node) + " is leaving the cluster"}});
  if (const auto command = command_in(trigger)) return MoveReason::of(MoveCause::command, {*command});
  return MoveReason::of(MoveCause::rule, {with_words({CauseFact::Kind::rule}, why)});
}

MoveReason reason_of_failure(const ClusterConfig& config, const ClusterState& state, const ObjectId& resource,
                             NodeId node) {
  const ResourceOnNode& on = *state.find(resource, node);
  const std::string name = config.node_name(node);
  // A monitor that fails during a join makes its event before that of the join.
  const bool has_failed = has_failed_monitor(&on);
  return MoveReason::of(MoveCause::failure,
                        {has_failed ? fact_of_rule(resource, policy::describe(on.failures.back(), name), state)
                                    : CauseFact{CauseFact::Kind::found_stopped, resource, name}});
}

bool is_failure(const ClusterEvent& event) {
  return event.facts && is_operation(event.facts->action) && event.facts->result == EventResult::failed;
}

CauseFact fact_of_event(CauseFact::Kind kind, const ClusterConfig& config, const ClusterEvent& event) {
  const EventFacts facts = event.facts.value_or(EventFacts{});
  const CauseFact fact{kind, event.subject, event.node ? config.node_name(*event.node) : ""};
  const Sentence detail = detail_of(facts);
  if (facts.action == EventAction::check) return with_words(fact, detail);
  // The event's own text may have been cut within the detail.
  EventFacts shown = facts;
  shown.detail = std::string{detail.is_attributed() ? detail.public_form() : Sentence::gap};
  return with_words(fact, {event_text(facts), event_text(shown)});
}

}  // namespace duet::node

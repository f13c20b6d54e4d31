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

std::optional<MoveReason> after_command(const std::string& why, const ClusterEvent* trigger) {
  if (trigger == nullptr || !trigger->facts) return std::nullopt;
  const EventFacts& facts = *trigger->facts;
  if (facts.action != EventAction::commit && facts.action != EventAction::request) return std::nullopt;
  return MoveReason{MoveCause::command,
                    formatted("{}after '{}' by {}", why.empty() ? "" : why + ", ", facts.detail, facts.author)};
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
  if (why.reason == Reason::migration_threshold && on != nullptr && !on->failures.empty())
    return {cause, formatted("{}: {}; {}", subject, why.text, policy::describe(on->failures.back()))};
  if (cause == MoveCause::failure) return {cause, formatted("{}: {}", subject, why.text)};
  // No event reports a new promotion score, so the last trigger would be unrelated.
  const bool has_trigger = trigger != nullptr && trigger->facts && why.reason != Reason::promotion_score;
  if (!has_trigger || (cause != MoveCause::command && cause != MoveCause::rule)) return {cause, why.text};
  const EventFacts& facts = *trigger->facts;
  if (auto command = after_command(why.text, trigger)) return *command;
  if (cause == MoveCause::command) return {cause, why.text};
  const std::string node = trigger->node ? config.node_name(*trigger->node) : "";
  const bool has_failed = is_operation(facts.action) && facts.result == EventResult::failed && trigger->node == from;
  return {has_failed ? MoveCause::failure : cause,
          formatted("{}; just before, {}{}: {}", why.text, trigger->subject.empty() ? "" : trigger->subject + " on ",
                    node, facts.action == EventAction::check ? facts.detail : trigger->text)};
}

MoveReason reason_to_stop(const std::string& why, const NodeState& node, const ClusterEvent* trigger) {
  if (node.leaving) return {MoveCause::reboot, why};
  // `why` is about one resource, and the command is the cause of the whole incident.
  return after_command("", trigger).value_or(MoveReason{MoveCause::rule, why});
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// See standing.hpp. It asks the policy itself, so it knows when nothing more will happen.
#include "cli/forecast/standing.hpp"

#include <algorithm>

#include "cli/forecast/outlook.hpp"
#include "core/base/format.hpp"
#include "core/health/clones.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

bool concerns(const Goal& goal, std::string_view id) {
  return goal.ids.empty() || std::ranges::contains(goal.ids, id);
}

/// Stopped, and known to be: after a failed stop, or with a lost result, it may still run.
bool is_stopped_on(const ClusterView& view, std::string_view id, NodeId node) {
  const ResourceOnNode* on = view.state.find(id, node);
  return on == nullptr ||
         (on->activity != Activity::running && on->activity != Activity::failed && !on->stop_failed && !on->may_run);
}

bool wanted(const ClusterView& view, const Goal& goal, const Primitive& primitive) {
  const auto running = goal.promoted ? promoted_nodes(view, primitive.id) : serving_nodes(view, primitive.id);
  const auto on = [&](NodeId node) { return std::ranges::contains(running, node); };
  const auto is_off = [&](NodeId node) { return is_stopped_on(view, primitive.id, node); };
  if (!goal.leave.empty())
    return goal.promoted ? std::ranges::none_of(goal.leave, on) : std::ranges::all_of(goal.leave, is_off);
  if (goal.stopped || resource_options(view.effective, primitive).stopped)
    return std::ranges::all_of(view.effective.nodes, is_off, &Node::id);
  const std::size_t most = clone_options(view.effective, primitive.id).value_or(CloneOptions{.max = 1}).max;
  if (goal.target) return running.size() <= (goal.promoted ? 1 : most) && on(*goal.target);
  // "Until nothing is to be done" asks only that nothing goes on; a named resource must run.
  return goal.ids.empty() || (running.size() <= most && (!running.empty() || most == 0));
}

/// Something goes on, or may begin, for the resources of the goal.
bool busy(const ClusterView& view, const Plan& plan, const Goal& goal) {
  for (const auto& [id, resource] : view.state.resources) {
    for (const auto& [node, on] : resource.on) {
      if (has_step_pending(on) && awaits_steps_of(goal, id)) return true;
    }
  }
  const bool any_ready = !plan.ended_changes.empty() ||
                         std::any_of(plan.operations.begin(), plan.operations.end(),
                                     [](const PlannedOp& op) { return op.ready && op.action != Action::monitor; });
  const bool concerned = std::any_of(plan.operations.begin(), plan.operations.end(), [&](const PlannedOp& op) {
    return awaits_steps_of(goal, op.resource) && op.action != Action::monitor;
  });
  if (!concerned) return false;
  bool others_pending = false;
  for (const auto& [id, resource] : view.state.resources) {
    for (const auto& [node, on] : resource.on) others_pending = others_pending || has_step_pending(on);
  }
  const bool joining = std::any_of(view.state.nodes.begin(), view.state.nodes.end(),
                                   [](const auto& node) { return node.second.membership == Membership::present; });
  const bool unfencing = std::ranges::any_of(plan.operations, [&](const PlannedOp& op) {
    const auto node = view.state.nodes.find(op.node);
    return op.action == Action::migrate_from && node != view.state.nodes.end() && node->second.awaits_unfencing;
  });
  // A step of ours waits for a step of another resource, for a node that joins or unfences itself, or for a fencing.
  return any_ready || others_pending || joining || unfencing || !view.fencing.empty() || !plan.fences.empty();
}

/// The agent of a clone may set a score or another attribute in any operation, so the plan is not final yet.
bool clones_are_changing(const ClusterView& view, const Plan& plan) {
  const auto is_changing = [](const auto& item) {
    const auto pending = [](const auto& place) { return has_step_pending(place.second); };
    return item.second.cloned && std::ranges::any_of(item.second.on, pending);
  };
  const auto begins = [&](const PlannedOp& op) { return op.ready && view.effective.clone_around(op.resource); };
  return std::ranges::any_of(view.state.resources, is_changing) || std::ranges::any_of(plan.operations, begins);
}

/// Whether a move waits for a check that has no verdict yet. A forecast lets only such a check pass.
bool awaits_first_check(const ClusterView& view, const Plan& plan, const Goal& goal) {
  const auto waits = [&](const auto& placed) {
    return placed.second.why.reason == Reason::awaits_instance && awaits_steps_of(goal, placed.first);
  };
  return std::ranges::any_of(plan.placement, waits) &&
         !forecast({view.effective, view.state, view.quorate, {}}, 1).settled;
}

/// A move outlasts a restart of duetd on its target.
bool awaits_target(const ClusterView& view, const Goal& goal, const ObjectId& id) {
  const auto resource = view.state.resources.find(id);
  return goal.target && resource != view.state.resources.end() && resource->second.preferred == goal.target &&
         view.state.node(*goal.target).membership != Membership::joined;
}

}  // namespace

bool awaits_steps_of(const Goal& goal, const ObjectId& id) {
  return goal.companions.contains(id) || concerns(goal, id);
}

bool has_step_pending(const ResourceOnNode& on) {
  return on.pending && on.pending->action != Action::monitor;
}

Standing standing(const ClusterView& view, const Plan& plan, const Goal& goal) {
  std::string not_yet;
  for (const auto& primitive : view.effective.primitives) {
    if (!concerns(goal, primitive.id) || wanted(view, goal, primitive)) continue;
    not_yet = primitive.id;
    break;
  }
  if (busy(view, plan, goal) || awaits_first_check(view, plan, goal)) return {Progress::working, ""};
  if (not_yet.empty()) return {Progress::reached, ""};
  if (clones_are_changing(view, plan) || awaits_target(view, goal, not_yet)) return {Progress::working, ""};
  std::string why = stopped_reason(view, plan, not_yet);
  // That it is disabled is why it should stop, not why it did not.
  if (const std::string lost = lost_node_clause(view);
      !lost.empty() && (goal.stopped || !goal.leave.empty() ||
                        resource_options(view.effective, *view.effective.primitive(not_yet)).stopped)) {
    why = lost;
  }
  for (const FenceDemand& demand : plan.fences) {
    if (demand.resource != not_yet) continue;
    why = formatted("{}; {} is being fenced", demand.why, view.effective.node_name(demand.target));
  }
  if (const auto block = plan.blocked.find(not_yet); block != plan.blocked.end()) why = block->second.text;
  if (goal.target) {
    const auto& decisions = goal.promoted ? plan.promotion : plan.placement;
    std::vector<ObjectId> suspects{not_yet};  // a later member may keep the whole group away
    suspects.append_range(goal.ids);
    for (const ObjectId& id : suspects) {
      const auto placed = decisions.find(id);
      if (placed == decisions.end() || !placed->second.verdicts.contains(*goal.target)) continue;
      const std::vector<Why>& bans = placed->second.verdicts.at(*goal.target).why;
      if (bans.empty() || (id != not_yet && bans.front().reason == Reason::group)) continue;
      return {Progress::unreachable, (id == not_yet ? "" : id + ": ") + bans.front().text};
    }
  }
  if (goal.named.empty() && !goal.leave.empty())
    why = formatted("{} has not stopped{}{}", not_yet, why.empty() ? "" : ": ", why);
  return {Progress::unreachable, why};
}

}  // namespace duet::cli

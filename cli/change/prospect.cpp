// SPDX-License-Identifier: Apache-2.0
// See prospect.hpp.
#include "cli/change/prospect.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/change/waiting/wait.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/clone.hpp"
#include "core/model/maintenance.hpp"
#include "core/model/members.hpp"
#include "core/model/move.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"

namespace duet::cli {

namespace {

void run_to_rest(const ClusterView& now, ClusterConfig config, Prospect& prospect) {
  ClusterView& end = prospect.end;
  const ClusterState begun = state_after_commit(end.effective, config, std::move(end.state));
  Forecast rest = forecast({config, begun, now.quorate, now.unsafe.empty() ? "" : now.unsafe.front().text});
  for (const auto& round : rest.rounds) {
    for (const PlannedOp& op : round) {
      const Action effect = local_effect(op.action);
      if (effect == Action::start || effect == Action::reload) prospect.starts.emplace(op.resource, op.node);
      if ((effect == Action::stop || effect == Action::reload) && !serving_nodes(now, op.resource).empty())
        prospect.stops.insert(op.resource);
    }
  }
  end.effective = std::move(config);
  end.state = std::move(rest.end);
  prospect.settled = prospect.settled && rest.settled;
}

ClusterView left_to_itself(const ClusterView& view) {
  Prospect prospect{view};
  run_to_rest(view, view.effective, prospect);
  return std::move(prospect.end);
}

/// The steps that are still to come, including those that maintenance holds back.
std::vector<PlannedOp> outstanding_steps(const ClusterView& view) {
  ClusterConfig config = view.effective;
  config.properties.erase("maintenance-mode");
  for (Node& node : config.nodes) node.attributes.erase("maintenance");
  const auto manage = [](Attributes& meta) {
    meta.erase("maintenance");
    meta.erase("is-managed");
  };
  manage(config.resource_defaults);
  for (Primitive& primitive : config.primitives) manage(primitive.meta);
  for (Group& group : config.groups) manage(group.meta);
  for (Clone& clone : config.clones) manage(clone.meta);
  auto steps = make_plan({config, view.state, view.quorate, view.unsafe.empty() ? "" : view.unsafe.front().text, false})
                   .operations;
  std::erase_if(steps, [](const PlannedOp& op) { return op.action == Action::probe; });
  return steps;
}

/// Empty if the cluster manages the resource on that node.
std::string maintenance_cause(const ClusterConfig& config, const PlannedOp& op) {
  const ClusterOptions cluster = cluster_options(config);
  if (!is_left_alone(config, cluster, op.resource, op.node)) return {};
  if (cluster.maintenance_mode) return "the cluster is in maintenance mode";
  if (node_options(*config.node(op.node)).maintenance) return config.node_name(op.node) + " is in maintenance";
  const bool maintained = resource_options(config, *config.primitive(op.resource)).maintenance;
  return op.resource + (maintained ? " is in maintenance" : " is unmanaged");
}

}  // namespace

std::optional<Prospect> prospect_of(const ClusterView& view, const Change& change) {
  Prospect prospect{view};
  if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body)) {
    const auto after = apply_edits(view.effective, *edits, true);
    if (!after && after.error().code != Errc::unchanged) return std::nullopt;
    run_to_rest(view, after.value_or(view.effective), prospect);
    if (change.then) run_to_rest(view, *change.then, prospect);
    return prospect;
  }
  const auto* move = std::get_if<MoveResource>(&std::get<ClusterAction>(change.body));
  if (move == nullptr) return std::nullopt;
  begin_move(view.effective, prospect.end.state, move->id, move->target);
  run_to_rest(view, view.effective, prospect);
  return prospect;
}

std::vector<NodeId> serving_nodes(const ClusterView& view, const ObjectId& id) {
  std::vector<NodeId> nodes = view.state.joined();
  std::erase_if(nodes, [&](NodeId node) {
    const ResourceOnNode* on = view.state.find(id, node);
    return on == nullptr || on->activity != Activity::running;
  });
  return nodes;
}

bool is_meant_to_stop(const ClusterConfig& config, const ObjectId& id) {
  const Primitive* primitive = config.primitive(id);
  return primitive == nullptr || resource_options(config, *primitive).stopped ||
         cluster_options(config).stop_all_resources || clone_options(config, id).value_or(CloneOptions{}).max == 0;
}

std::vector<std::string> lost_services(const ClusterView& view, const Prospect& prospect) {
  const ClusterView& end = prospect.end;
  std::vector<ObjectId> lost;
  for (const Primitive& primitive : end.effective.primitives) {
    const ObjectId& id = primitive.id;
    if (prospect.stops.contains(id) && serving_nodes(end, id).empty() && !is_meant_to_stop(end.effective, id))
      lost.push_back(id);
  }
  if (lost.empty() || !prospect.settled) return {};
  const ClusterView anyway = left_to_itself(view);
  const Plan plan = plan_of(end);
  const std::set<ObjectId> unknown = unforeseeable(end.effective, plan);
  std::set<ObjectId> named;
  std::vector<std::string> sentences;
  for (const ObjectId& id : lost) {
    if (unknown.contains(id) || serving_nodes(anyway, id).empty() || !named.insert(outermost(end.effective, id)).second)
      continue;
    sentences.push_back(escape_line(fmt::format("{} would stop: {}", id, stopped_reason(end, plan, id)), 400));
  }
  return sentences;
}

std::vector<std::string> delays_of(const ClusterView& view, const Change& change) {
  const auto prospect = prospect_of(view, change);
  if (!prospect || !prospect->settled) return {};
  const ClusterView& end = prospect->end;
  const ClusterConfig& config = end.effective;
  const std::vector<ObjectId>& asked = change.goal.ids;
  std::vector<PlannedOp> steps = outstanding_steps(end);
  for (const PlannedOp& old : steps.empty() ? std::vector<PlannedOp>{} : outstanding_steps(left_to_itself(view))) {
    if (std::ranges::count(asked, old.resource) > 0) continue;
    std::erase_if(steps, [&](const PlannedOp& op) {
      return op.resource == old.resource && op.node == old.node && op.action == old.action;
    });
  }
  std::set<std::string> told;  // services and reasons
  std::vector<std::string> sentences;
  const auto tell = [&](const ObjectId& id, const std::string& what, const std::string& why) {
    if (!why.empty() && told.insert(outermost(config, id)).second && told.insert(why).second)
      sentences.push_back(escape_line(what + ": " + why, 400));
  };
  const auto must_wait = [&](const PlannedOp& op) {
    return fmt::format("the {} of {} on {} has to wait", to_string(op.action), op.resource, config.node_name(op.node));
  };
  for (const PlannedOp& op : steps) tell(op.resource, must_wait(op), maintenance_cause(config, op));
  const Plan plan = plan_of(end);
  for (const PlannedOp& op : steps) {
    // An agent may give its promotion score at any time.
    if (!op.waits_for.empty() && op.action != Action::promote)
      tell(op.resource, must_wait(op), stopped_reason(end, plan, op.resource));
  }
  for (const ObjectId& id : change.goal.named.empty() ? std::vector<ObjectId>{} : asked) {
    if (config.primitive(id) == nullptr) continue;
    const std::vector<NodeId> nodes = serving_nodes(end, id);
    const std::optional<NodeId>& target = change.goal.target;
    if (const auto block = plan.blocked.find(id); block != plan.blocked.end()) {
      tell(id, id + " is blocked", block->second.text);
    } else if (nodes.empty() && !prospect->stops.contains(id) && !is_meant_to_stop(config, id)) {
      tell(id, id + " cannot start yet", stopped_reason(end, plan, id));
    } else if (!nodes.empty() && target && std::ranges::count(nodes, *target) == 0) {
      tell(id, id + " cannot move yet", standing(end, plan, change.goal).why);
    }
  }
  for (const auto& [id, placed] : plan.placement) {
    const Reason reason = placed.why.reason;
    if (reason != Reason::stays_for_now && reason != Reason::awaits_instance && reason != Reason::failback_delay)
      continue;
    if (plan_of(view).placement[id].why.reason != reason) tell(id, id + " cannot move yet", placed.why.text);
  }
  return sentences;
}

}  // namespace duet::cli

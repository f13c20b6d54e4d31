// SPDX-License-Identifier: Apache-2.0
// Why a change cannot take effect yet, as in maintenance or before a fencing.

#include <algorithm>

#include "cli/forecast/parts.hpp"
#include "cli/forecast/standing.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/policy/plan.hpp"

namespace duet::cli {

namespace {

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

void add_delays(const ClusterView& now, const Goal& goal, Outlook& outlook) {
  if (!outlook.settled) return;
  const ClusterView& end = outlook.end;
  const ClusterConfig& config = end.effective;
  const std::vector<ObjectId>& asked = goal.ids;
  std::vector<PlannedOp> steps = outstanding_steps(end);
  for (const PlannedOp& old : steps.empty() ? std::vector<PlannedOp>{} : outstanding_steps(play(now, {}, {}).end)) {
    if (std::ranges::contains(asked, old.resource)) continue;
    std::erase_if(steps, [&](const PlannedOp& op) {
      return op.resource == old.resource && op.node == old.node && op.action == old.action;
    });
  }
  std::set<std::string> told;  // services and reasons
  const auto tell = [&](const ObjectId& id, const std::string& what, const std::string& why) {
    if (!why.empty() && told.insert(outermost(config, id)).second && told.insert(why).second)
      outlook.delays.push_back(escape_line(what + ": " + why, 400));
  };
  const auto must_wait = [&](const PlannedOp& op) {
    return formatted("the {} of {} on {} has to wait", to_string(op.action), op.resource, config.node_name(op.node));
  };
  for (const PlannedOp& op : steps) tell(op.resource, must_wait(op), maintenance_cause(config, op));
  const Plan& plan = outlook.rest;
  for (const PlannedOp& op : steps) {
    // An agent may give its promotion score at any time.
    if (!op.waits_for.empty() && op.action != Action::promote)
      tell(op.resource, must_wait(op), stopped_reason(end, plan, op.resource));
  }
  for (const ObjectId& id : goal.named.empty() ? std::vector<ObjectId>{} : asked) {
    if (config.primitive(id) == nullptr) continue;
    const std::vector<NodeId> nodes = serving_nodes(end, id);
    const std::optional<NodeId>& target = goal.target;
    if (const auto block = plan.blocked.find(id); block != plan.blocked.end()) {
      tell(id, id + " is blocked", block->second.text);
    } else if (nodes.empty() && serving_nodes(now, id).empty() && !is_meant_to_stop(config, id)) {
      tell(id, id + " cannot start yet", stopped_reason(end, plan, id));
    } else if (!nodes.empty() && target && !std::ranges::contains(nodes, *target)) {
      tell(id, id + " cannot move yet", standing(end, plan, goal).why);
    }
  }
  for (const auto& [id, placed] : plan.placement) {
    const Reason reason = placed.why.reason;
    if (reason != Reason::stays_for_now && reason != Reason::awaits_instance && reason != Reason::failback_delay)
      continue;
    if (plan_of(now).placement[id].why.reason != reason) tell(id, id + " cannot move yet", placed.why.text);
  }
}

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// See clones.hpp.
#include "core/health/clones.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

constexpr std::size_t clone_reason_length = 300;

/// The operation that is under way on an instance of the clone; empty if there is none.
std::string running_operation(const ClusterView& view, const GroupStatus& instance) {
  for (const ItemStatus& member : instance.items) {
    for (const Node& node : view.effective.nodes) {
      const ResourceOnNode* on = view.state.find(member.id, node.id);
      if (on == nullptr || !on->pending) continue;
      const Action action = on->pending->action;
      if (action == Action::promote) return formatted("it is being promoted on {}", node.name);
      if (action == Action::monitor) continue;
      return formatted("the {} of {} on {} is in progress", to_string(action), member.id, node.name);
    }
  }
  return {};
}

/// What happens now comes before what is planned: a promotion can be minutes of demoting and stopping away.
std::string why_not_promoted(const ClusterView& view, const Plan& plan, const GroupStatus& instance) {
  if (std::string lost = lost_node_clause(view); !lost.empty()) return lost;
  const ObjectId& id = instance.items.front().id;
  const PlacementDecision& role = plan.promotion.at(id);
  if (!role.node) return role.why.text;
  if (std::string running = running_operation(view, instance); !running.empty()) return running;
  for (const PlannedOp& op : plan.operations) {
    if (op.resource == id && op.action == Action::promote && !op.waits_for.empty()) return op.waits_for.front().text;
  }
  return formatted("it is to be promoted on {}", view.effective.node_name(*role.node));
}

/// The plan once `node` is lost and known to be off. That it could not be fenced is a reason of its own.
Plan plan_after_loss(const ClusterView& view, NodeId node) {
  ClusterConfig config = view.effective;
  config.properties["stonith-enabled"] = "false";
  ClusterState state = view.state;
  static_cast<void>(lose_node(config, state, node));
  return make_plan({config, state, view.quorate, {}, false});
}

/// Warns of an instance that could not be promoted after the loss of `holder`: the pair looks healthy, but the next
/// failure would lose the role.
std::optional<Finding> missing_successor(const ClusterView& view, const Plan& plan, const GroupStatus& instance,
                                         NodeId holder) {
  const ItemStatus& item = instance.items.front();
  if (!item.active() || item.promoted) return std::nullopt;
  const auto verdict_in = [&](const Plan& one) {
    return one.promotion.at(item.id).verdicts.at(view.effective.node(item.nodes.front())->id);
  };
  if (verdict_in(plan).allowed) return std::nullopt;  // saves a plan; uncovered_reasons() has what only the loss causes
  const NodeVerdict verdict = verdict_in(plan_after_loss(view, holder));
  if (verdict.allowed || verdict.why.empty()) return std::nullopt;
  if (traits_of_text(item.agent).elects_late && verdict.why.front().reason == Reason::promotion_score &&
      !node_attribute(view.effective, view.state, *view.effective.node(item.nodes.front()),
                      promotion_score_name(item.id)))
    return std::nullopt;
  return Finding{Code::no_successor,
                 Severity::warning,
                 instance.clone,
                 item.nodes.front(),
                 formatted("{} cannot be promoted on {}: {}", instance.clone, item.nodes.front(),
                           escape_line(verdict.why.front().text, clone_reason_length)),
                 "duet why " + instance.clone};
}

}  // namespace

std::vector<GroupStatus> clone_status(const ClusterView& view, const Plan& plan, const Clone& clone) {
  const ClusterConfig& config = view.effective;
  const CloneOptions options = clone_options(config, clone);
  std::vector<GroupStatus> instances;
  for (const Node& node : config.nodes) {
    GroupStatus instance{.id = config.group(clone.child) != nullptr ? clone.child : "",
                         .clone = clone.id,
                         .promotable = options.promotable,
                         .instance_node = options.max > 1 ? node.name : ""};
    for (const ObjectId& member : primitives_of(config, clone.child)) {
      instance.items.push_back(
          primitive_status(view, plan, *config.primitive(member), options.max > 1 ? &node : nullptr));
    }
    instance.disabled = std::ranges::all_of(instance.items, &ItemStatus::disabled);
    instance.unmanaged = std::ranges::none_of(instance.items, &ItemStatus::managed);
    instances.push_back(std::move(instance));
    if (options.max <= 1) break;
  }
  return instances;
}

std::span<const GroupStatus> entries_at(const StatusModel& model, std::size_t first) {
  const std::span<const GroupStatus> rest = std::span{model.resources}.subspan(first);
  std::size_t count = 1;
  while (!rest.front().clone.empty() && count < rest.size() && rest[count].clone == rest.front().clone) ++count;
  return rest.first(count);
}

std::vector<NodeId> promoted_nodes(const ClusterView& view, const ObjectId& primitive) {
  std::vector<NodeId> nodes;
  for (const NodeId node : view.state.joined()) {
    const ResourceOnNode* on = view.state.find(primitive, node);
    if (on != nullptr && on->activity == Activity::running && on->promotion == Promotion::promoted)
      nodes.push_back(node);
  }
  return nodes;
}

std::vector<Finding> clone_health(const ClusterView& view, const Plan& plan, std::span<const GroupStatus> instances) {
  const GroupStatus& first = instances.front();
  const ObjectId& id = first.items.front().id;
  const std::string why = "duet why " + first.clone;
  const auto is_up = [](const GroupStatus& one) {
    return std::ranges::all_of(one.items, [](const ItemStatus& item) { return item.active() || item.disabled; });
  };
  const bool any_up = std::ranges::any_of(instances, is_up);
  // An instance on a lost node may be serving, and may be the promoted one.
  const bool any_unknown = std::ranges::any_of(
      instances, [](const GroupStatus& one) { return one.items.front().role == RunState::unknown; });
  const Severity unserved = any_unknown ? Severity::unknown : Severity::error;
  std::vector<Finding> reasons;
  for (const GroupStatus& instance : instances) {
    const auto item =
        std::ranges::find_if(instance.items, [](const ItemStatus& one) { return one.should_run && !one.active(); });
    if (item == instance.items.end() || (item->role == RunState::unknown && (any_up || view.state.joined().empty())))
      continue;
    const std::string where = instance.instance_node.empty() ? "" : " on " + instance.instance_node;
    const char* state = item->failed ? "failed" : item->role == RunState::starting ? "is starting" : "is not running";
    if (item->role == RunState::stopping) state = "is stopping";
    if (item->role == RunState::unknown) state = "is in an unknown state";
    const std::string retry = reasons.empty() ? next_retry(view, item->id) : "";
    const bool has_reason = !item->reason.empty() && item->role != RunState::starting;
    reasons.push_back({inactive_code(*item), any_up ? Severity::warning : unserved, item->id, instance.instance_node,
                       formatted("{} {}{}{}{}", item->id, state, where, retry.empty() ? "" : " (next " + retry + ")",
                                 has_reason ? ": " + escape_line(item->reason, clone_reason_length) : ""),
                       why});
  }
  const auto role = plan.promotion.find(id);
  if (role == plan.promotion.end() || !any_up || first.disabled || first.unmanaged) return reasons;
  if (role->second.why.reason == Reason::disabled || role->second.why.reason == Reason::clone_max) return reasons;
  const std::vector<NodeId> promoted = promoted_nodes(view, id);
  if (promoted.empty()) {
    const std::string reason = escape_line(why_not_promoted(view, plan, first), clone_reason_length);
    reasons.push_back({Code::not_promoted, unserved, first.clone, "",
                       formatted("{} is not {}promoted: {}", first.clone, any_unknown ? "known to be " : "", reason),
                       why});
  } else if (promoted.size() > 1 && role->second.instances.empty()) {
    reasons.push_back({Code::promoted_twice, Severity::error, first.clone, "",
                       formatted("{} is promoted on both nodes", first.clone), why});
  }
  for (const GroupStatus& instance : instances) {
    auto reason = promoted.empty() ? std::nullopt : missing_successor(view, plan, instance, promoted.front());
    if (reason) reasons.push_back(std::move(*reason));
  }
  return reasons;
}

}  // namespace duet

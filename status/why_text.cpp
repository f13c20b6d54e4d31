// SPDX-License-Identifier: Apache-2.0
// The text of `duet why`: the current and the intended state, the reasons for each node, and how to remove a blocker.
#include "status/why_text.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/clones.hpp"
#include "core/health/serving.hpp"
#include "core/health/slow_stops.hpp"
#include "core/health/status_parts.hpp"
#include "core/message/cut_off.hpp"
#include "core/message/ipc_compat.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/model/state/move.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/state/reference_node.hpp"
#include "core/model/text.hpp"
#include "core/policy/crash_loop.hpp"
#include "status/advice.hpp"
#include "status/quotes.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t sentence_length = 1000;  ///< a sentence of the policy may quote a failure of each node

std::string_view evidence_text(EvidenceKind kind) {
  switch (kind) {
    case EvidenceKind::fenced:
      return "it was fenced";
    case EvidenceKind::new_boot:
      return "it has rebooted since";
    case EvidenceKind::clean_leave:
      return left_cleanly_text;
    case EvidenceKind::administrator:
      return "an administrator confirmed that it is off";
    case EvidenceKind::fencing_disabled:
      return "fencing is disabled, so an unreachable node is assumed to be down";
  }
  return "";
}

std::string place_in_group(const ClusterConfig& config, const std::string& id) {
  const Group* group = config.group_of(id);
  if (group == nullptr) return "";
  const auto at = std::find(group->members.begin(), group->members.end(), id) - group->members.begin();
  return formatted(" (member {} of {})", at + 1, group->id);
}

std::string lower_role(const ItemStatus& item) {
  if (item.role == RunState::started) return "running";
  if (item.role == RunState::stopped) return "stopped";
  if (item.role == RunState::starting) return "starting";
  if (item.role == RunState::stopping) return "stopping";
  if (item.role == RunState::failed) return "failed";
  return "in an unknown state";
}

std::string places(const ItemStatus& item) {
  return item.nodes.empty() ? "" : " on " + join(item.nodes, " and ");
}

/// The other reasons name their command themselves.
std::string blocked_text(const Plan& plan, const std::string& id) {
  const auto block = plan.blocked.find(id);
  if (block == plan.blocked.end()) return "";
  std::string text = formatted("  blocked: {}\n", escape_line(block->second.text, sentence_length));
  if (block->second.reason != Reason::multiple_active) return text;
  return text +
         formatted("  to resolve, with a stop on both: duet resource disable {0} --wait && duet resource enable {0}\n",
                   id);
}

/// The last line for a resource that should run and does not; empty if no node is to be fenced.
std::string fencing_outlook(const ClusterView& view, const Plan& plan, const std::string& id) {
  if (view.fencing.empty()) return "";
  const FencingProgress& progress = view.fencing.front();
  const std::string target = view.effective.node_name(progress.target);
  if (!is_being_fenced(view, progress.target)) return formatted("Fencing of {} is being retried.\n", target);
  const std::string when =
      progress.next_try_ms > 0 ? "starts in " + age_text(progress.next_try_ms + 999) : "is in progress";
  if (const std::string doubt = doubt_about_fencing(view, progress.target); !doubt.empty()) {
    return formatted("Fencing of {} {}. {}\n", target, when, doubt);
  }
  const auto placed = plan.placement.find(id);
  const bool can_run_elsewhere =
      placed != plan.placement.end() &&
      std::any_of(placed->second.verdicts.begin(), placed->second.verdicts.end(),
                  [&](const auto& entry) { return entry.first != progress.target && entry.second.allowed; });
  return formatted("Fencing of {} {}.{}\n", target, when,
                   can_run_elsewhere && cut_off(view) == nullptr ? " No action is needed." : "");
}

/// The last lines for a resource that the cluster leaves alone. While a node is lost, it refuses that command.
std::string way_to_manage(const ClusterView& view, const std::string& command) {
  for (const Node& node : view.effective.nodes) {
    if (!view.state.node(node.id).unclean) continue;
    std::string text = formatted("  {} {}\n", node.name, fencing_clause(view, node.id));
    for (const std::string& line : missing_node_advice(view, node.id)) text += formatted("  {}\n", line);
    return text + formatted("  once {} is back or known to be off: {}\n", node.name, command);
  }
  return formatted("  to resolve: {}\n", command);
}

/// How a running resource is doing: one that was restarted after failures is not simply healthy.
std::string running_text(const ItemStatus& item) {
  const auto count = item.fail_counts.find(item.nodes.front());
  if (count == item.fail_counts.end()) return "as it should";
  return formatted("but has failed there (fail count {})", count_text(count->second));
}

std::string failure_lines(const ClusterView& view, const std::string& id, NodeId node, std::size_t indent) {
  const ResourceOnNode* on = view.state.find(id, node);
  if (on == nullptr) return "";
  std::string text;
  for (const FailureRecord& record : on->failures) {
    const FailedAction action{id,
                              std::string{agent_action(record.action)},
                              record.interval,
                              view.effective.node_name(node),
                              record.last,
                              record.count};
    text += std::string(indent, ' ') + failed_action_text(action) + "\n";
  }
  return text;
}

/// Lists the failures of `id` on that node too, unless `id` is empty.
std::string verdict_lines(const ClusterView& view, const std::string& id, NodeId node, const NodeVerdict& verdict) {
  std::string text;
  const std::string name = view.effective.node_name(node);
  const std::string failures = failure_lines(view, id, node, name.size() + 6);
  if (verdict.allowed) {
    return formatted("  {}: possible, score {}\n", name, verdict.score.text()) + failures;
  }
  for (const auto& why : verdict.why) {
    text += text.empty() ? formatted("  {}: no - {}\n", name, escape_line(why.text, sentence_length))
                         : formatted("  {:>{}}    also: {}\n", "", name.size(), escape_line(why.text, sentence_length));
  }
  if (verdict.why.empty()) text = formatted("  {}: no\n", name);
  text += failures;
  const std::vector<std::string> advice = missing_node_advice(view, node);
  for (const auto& line : advice) text += formatted("  {:>{}}    {}\n", "", name.size(), line);
  if (!advice.empty() || is_being_fenced(view, node)) return text;
  for (const auto& fix : verdict.fix)
    text += formatted("  {:>{}}    to resolve: {}\n", "", name.size(), escape_line(fix, 300));
  return text;
}

/// A member of a group can run only where the members before it can.
NodeVerdict verdict_in_group(const ClusterView& view, const Plan& plan, const ObjectId& id, NodeId node,
                             NodeVerdict own) {
  const Group* group = view.effective.group_of(id);
  if (group == nullptr || !own.allowed) return own;
  for (const ObjectId& member : chained_members(view.effective, *group)) {
    const auto placed = plan.placement.find(member);
    if (member == id || placed == plan.placement.end()) break;
    const auto there = placed->second.verdicts.find(node);
    if (there == placed->second.verdicts.end() || there->second.allowed || placed->second.includes(node)) continue;
    NodeVerdict earlier = there->second;
    for (Why& why : earlier.why)
      why.text = formatted("{}, which {} before it, cannot: {}", member, is_ordered(*group) ? "starts" : "is listed",
                           why.text);
    return earlier;
  }
  return own;
}

std::string steps_text(const ClusterView& view, const Plan& plan, const std::string& id) {
  std::string text;
  for (const auto& op : plan.operations) {
    if (op.resource != id || op.action == Action::monitor) continue;
    text += formatted("  next: {} on {}", to_string(op.action), view.effective.node_name(op.node));
    const ResourceOnNode* on = view.state.find(id, op.node);
    if (op.ready && op.action == Action::start && on != nullptr && is_crash_looping(*on)) {
      text += formatted(", {} after its last failure: it keeps failing right after its start",
                        format_duration(restart_delay(*on)));
    } else if (op.ready) {
      text += " now";
    } else {
      for (const auto& wait : op.waits_for) {
        text += formatted("{} {}", &wait == &op.waits_for.front() ? ", waits:" : ";", escape_line(wait.text, 300));
      }
    }
    text += "\n";
  }
  return text;
}

std::string pending_text(const ClusterView& view, const std::string& id) {
  std::string text;
  for (const auto& node : view.effective.nodes) {
    const ResourceOnNode* on = view.state.find(id, node.id);
    if (on == nullptr || !on->pending || on->pending->action == Action::monitor) continue;
    text += formatted("  in progress: {} on {}{}\n", to_string(on->pending->action), node.name,
                      on->pending->why.empty() ? "" : ": " + escape_line(on->pending->why, 300));
  }
  for (const SlowStop& stop : slow_stops(view, id)) text += formatted("  the stop on {} {}\n", stop.node, stop.outlook);
  return text;
}

Explanation why_role(const ClusterView& view, const ObjectId& id, const PlacementDecision& role) {
  const std::vector<NodeId> promoted = promoted_nodes(view, id);
  std::vector<std::string> names;
  names.reserve(promoted.size());
  for (const NodeId node : promoted) names.push_back(view.effective.node_name(node));
  const bool is_unwanted = role.why.reason == Reason::disabled || role.why.reason == Reason::clone_max;
  Explanation out;
  out.as_wanted =
      promoted.empty() ? is_unwanted : std::ranges::all_of(promoted, [&](NodeId node) { return role.includes(node); });
  out.text = promoted.empty() ? formatted("No instance of {} is promoted.\n", id)
                              : formatted("{} is promoted on {}{}.\n", id, join(names, " and "),
                                          out.as_wanted ? "" : ", but should not stay so");
  if (role.node || is_unwanted) out.text += formatted("  {}\n", escape_line(role.why.text, sentence_length));
  if (const auto moved = view.state.resources.find(id);
      role.node && moved != view.state.resources.end() && holds_moved_role(moved->second, *role.node))
    out.text += "  it was moved there, so its agent's score counts as at least that of the other node\n";
  if (is_unwanted) return out;
  // Failures are listed with the instances.
  for (const auto& [node, verdict] : role.verdicts) out.text += verdict_lines(view, "", node, verdict);
  return out;
}

Explanation why_cloned(const ClusterView& view, const Plan& plan, const Primitive& primitive) {
  const PlacementDecision& placed = plan.placement.at(primitive.id);
  Explanation out;
  out.as_wanted = placed.node.has_value() || resource_options(view.effective, primitive).stopped;
  for (const Node& node : view.effective.nodes) {
    const ItemStatus item = primitive_status(view, plan, primitive, &node);
    const bool is_right = placed.includes(node.id) ? item.active() : item.role == RunState::stopped;
    const char* verdict = is_right ? "" : placed.includes(node.id) ? ", it should run" : ", but should not stay there";
    out.as_wanted = out.as_wanted && is_right;
    out.text += formatted("{} is {} on {}{}.\n", item.id, lower_role(item), node.name, verdict);
    if (const NodeVerdict& there = placed.verdicts.at(node.id); !there.allowed) {
      out.text += verdict_lines(view, item.id, node.id, there);
    } else if (!placed.includes(node.id)) {
      const auto own = placed.instances.find(node.id);
      out.text += formatted(
          "  {}\n", escape_line((own != placed.instances.end() ? own->second : placed.why).text, sentence_length));
    }
    if (placed.verdicts.at(node.id).allowed) out.text += failure_lines(view, item.id, node.id, 2);
  }
  out.text += blocked_text(plan, primitive.id);
  if (const std::string manage = command_to_manage(view, primitive.id); !manage.empty())
    out.text += "  not all of its instances are managed\n" + way_to_manage(view, manage);
  if (const auto role = plan.promotion.find(primitive.id); role != plan.promotion.end()) {
    const Explanation promotion = why_role(view, primitive.id, role->second);
    out.as_wanted = out.as_wanted && promotion.as_wanted;
    out.text += promotion.text;
  }
  out.text += pending_text(view, primitive.id) + steps_text(view, plan, primitive.id);
  if (!out.as_wanted) out.text += fencing_outlook(view, plan, primitive.id);
  return out;
}

Explanation why_primitive(const ClusterView& view, const Plan& plan, const Primitive& primitive) {
  const ItemStatus item = primitive_status(view, plan, primitive);
  const std::string name = item.id + " is " + lower_role(item) + places(item);
  const std::string member = place_in_group(view.effective, item.id);
  const auto placed = plan.placement.find(item.id);
  Explanation out;
  if (!item.should_run) {
    const bool stopped = item.role == RunState::stopped;
    out.as_wanted = stopped && item.disabled;
    const std::string why = item.disabled   ? "it is disabled"
                            : !item.managed ? "it is not managed"
                                            : "stop-all-resources is set";
    out.text = formatted("{}{}: {}.\n", name, member, why);
    if (!stopped) out.text += pending_text(view, item.id) + steps_text(view, plan, item.id);
    if (item.disabled) {
      const Group* group = view.effective.group_of(item.id);
      const bool by_group = group != nullptr && is_disabled(*group);
      out.text += formatted("  to resolve: duet resource enable {}\n", by_group ? group->id : item.id);
    } else if (!item.managed) {
      out.text += placed == plan.placement.end()
                      ? ""
                      : formatted("  {}\n", escape_line(placed->second.why.text, sentence_length));
    }
    if (!item.disabled) {
      out.text += way_to_manage(
          view, item.managed ? "duet property unset stop-all-resources" : command_to_manage(view, item.id));
    }
    return out;
  }
  if (item.active() && item.nodes.size() == 1) {
    const bool right = placed != plan.placement.end() && placed->second.node &&
                       view.effective.node_name(*placed->second.node) == item.nodes.front();
    std::vector<Finding> faults = hung_servers(view);
    faults.append_range(view.warnings);
    const auto mute = std::ranges::find_if(
        faults, [&](const Finding& one) { return one.code == Code::resource_not_answering && one.subject == item.id; });
    out.as_wanted = right && mute == faults.end();
    if (mute != faults.end()) {
      out.text = formatted("{}{}, but {}.\n  to resolve: {}\n", name, member, mute->text, mute->fix);
    } else {
      out.text = formatted("{}{}, {}.\n", name, member, right ? running_text(item) : "but should not stay there");
    }
    if (placed != plan.placement.end())
      out.text += formatted("  {}\n", escape_line(placed->second.why.text, sentence_length));
    if (const auto known = view.state.resources.find(item.id);
        known != view.state.resources.end() && known->second.is_taken_over())
      out.text += "  it was started without fencing, so the other node may run it too\n";
    out.text += pending_text(view, item.id) + steps_text(view, plan, item.id);
    if (placed != plan.placement.end()) {
      for (const auto& [node, verdict] : placed->second.verdicts) {
        out.text +=
            verdict.allowed ? failure_lines(view, item.id, node, 2) : verdict_lines(view, item.id, node, verdict);
      }
    }
    return out;
  }
  out.text = formatted("{}, it should run{}.\n", name, member);
  out.text += blocked_text(plan, item.id);
  const std::string lost = lost_node_clause(view);
  if (!lost.empty()) out.text += formatted("  {}\n", lost);
  if (placed != plan.placement.end()) {
    // With nowhere to go the reason only sums up what the nodes say.
    const bool somewhere =
        placed->second.node || placed->second.verdicts.empty() ||
        std::ranges::any_of(placed->second.verdicts, [](const auto& one) { return one.second.allowed; });
    if (somewhere && !placed->second.why.text.empty()) {
      out.text += formatted("  {}\n", escape_line(placed->second.why.text, sentence_length));
    }
    for (const auto& [node, verdict] : placed->second.verdicts) {
      out.text += verdict_lines(view, item.id, node, verdict_in_group(view, plan, item.id, node, verdict));
    }
  }
  const std::string steps = pending_text(view, item.id) + steps_text(view, plan, item.id);
  const bool has_failed = !view.fencing.empty() && !is_being_fenced(view, view.fencing.front().target);
  const std::string outlook = has_failed && !steps.empty() ? steps : steps + fencing_outlook(view, plan, item.id);
  out.text += outlook.empty() && next_retry(view, item.id).empty()
                  ? "Nothing will change until one of these causes is resolved.\n"
                  : outlook;
  return out;
}

Explanation why_members(const ClusterView& view, const Plan& plan, const std::string& id) {
  Explanation out;
  out.as_wanted = true;
  if (view.effective.clone_around(id) != nullptr) {
    for (const ObjectId& member : primitives_of(view.effective, id)) {
      const Explanation one = why_cloned(view, plan, *view.effective.primitive(member));
      out.as_wanted = out.as_wanted && one.as_wanted;
      out.text += one.text;
    }
    return out;
  }
  if (const Primitive* primitive = view.effective.primitive(id)) return why_primitive(view, plan, *primitive);
  const Group* group = view.effective.group(id);
  if (group == nullptr) return out;
  bool waiting = false;
  for (const auto& member : group->members) {
    const Primitive* primitive = view.effective.primitive(member);
    if (primitive == nullptr) continue;
    if (waiting) {  // its reasons would only repeat those of the member that it waits for
      out.text += formatted("{} waits for the members before it.\n", member) + pending_text(view, member);
      continue;
    }
    const Explanation one = why_primitive(view, plan, *primitive);
    if (one.as_wanted) continue;
    const ItemStatus item = primitive_status(view, plan, *primitive);
    waiting = (item.should_run || item.has(ItemFlag::unclean)) && !item.active() && is_ordered(*group);
    out.text += one.text;
    out.as_wanted = false;
  }
  if (!out.as_wanted) return out;
  for (const auto& member : group->members) {
    const Primitive* primitive = view.effective.primitive(member);
    if (primitive != nullptr) out.text += why_primitive(view, plan, *primitive).text;
  }
  return out;
}

Explanation why_not_there(const ClusterView& view, const Plan& plan, const std::string& id, NodeId node) {
  const std::vector<ObjectId> members = primitives_of(view.effective, id);
  const std::string first = members.empty() ? id : members.front();
  const std::string name = view.effective.node_name(node);
  Explanation out;
  const auto placed = plan.placement.find(first);
  if (placed == plan.placement.end()) {
    out.text = formatted("Nothing is decided about {} yet.\n", id);
    return out;
  }
  if (placed->second.includes(node)) {
    const auto own = placed->second.instances.find(node);
    out.as_wanted = true;
    out.text = formatted(
        "{} should be on {}: {}\n", id, name,
        escape_line((own != placed->second.instances.end() ? own->second : placed->second.why).text, sentence_length));
    out.text += failure_lines(view, first, node, 2);
    if (const auto role = plan.promotion.find(first); role != plan.promotion.end())
      out.text += why_role(view, first, role->second).text;
    return out;
  }
  const auto verdict = placed->second.verdicts.find(node);
  if (verdict == placed->second.verdicts.end()) return out;
  const NodeVerdict there = verdict_in_group(view, plan, first, node, verdict->second);
  out.text = verdict_lines(view, first, node, there);
  if (there.allowed && placed->second.node) {
    out.text += formatted("  {} is better: {}\n  to move it once: duet resource move {} {}\n",
                          view.effective.node_name(*placed->second.node),
                          escape_line(placed->second.why.text, sentence_length), id, name);
  }
  return out;
}

Explanation quoting_once(const ClusterView& view, Explanation out) {
  out.text = without_repeated_quotes(out.text, failed_actions(view));
  return out;
}

}  // namespace

Explanation why_resource(const ClusterView& view, const Plan& plan, const std::string& id) {
  Explanation out = why_members(view, plan, id);
  if (const std::string retry = next_retry(view, id); !retry.empty()) out.text += formatted("Next {}.\n", retry);
  return quoting_once(view, std::move(out));
}

Explanation why_not_on(const ClusterView& view, const Plan& plan, const std::string& id, NodeId node) {
  return quoting_once(view, why_not_there(view, plan, id, node));
}

Explanation why_node(const ClusterView& view, NodeId node) {
  Explanation out;
  const Node* config = view.effective.node(node);
  if (config == nullptr) return out;
  const NodeStatus status = node_status(view, *config);
  out.as_wanted = status.state == NodeCondition::online && !status.leaving && status.is_fit();
  out.text = formatted("Node {} is {}.\n", status.name, to_string(status.state));
  if (const Finding* own = node == view.self ? cut_off(view) : nullptr) {
    out.as_wanted = false;
    out.text += formatted("  {}\n  to resolve: {}\n", own->text, own->fix);
  }
  if (status.host && status.host->silent && cut_off(view) == nullptr)
    out.text += formatted("  {}\n", silent_host_text(status.host->address, status.name));
  // A clean leave is told below, with what it left running.
  if (!status.why.empty() && status.why != left_cleanly_text)
    out.text += formatted("  {}\n", escape_line(status.why, 400));
  for (const Impairment& one : status.fitness.impairments) {
    out.text += formatted("  {}\n", escape_line(impairment_text(status.name, one), 400));
  }
  for (const ServiceNote& fault : status.fitness.readiness.value_or(Readiness{}).faults) {
    out.text += formatted("  {}\n", escape_line(judge_fault(view.effective, view.state, node, fault).text, 400));
  }
  for (const ServiceNote& test : status.fitness.readiness.value_or(Readiness{}).tests) {
    if (!test.text.empty()) out.text += formatted("  {}\n", escape_line(verdict_text(test), 400));
  }
  const auto state = view.state.nodes.find(node);
  if (state != view.state.nodes.end() && state->second.evidence) {
    const Evidence& evidence = *state->second.evidence;
    out.text += formatted("  considered down: {}{}\n", evidence_text(evidence.kind),
                          evidence.detail.empty() ? "" : ": " + escape_line(evidence.detail, 200));
  }
  if (status.unclean) {
    out.text += formatted("  {} {}\n", status.name, fencing_clause(view, node));
    if (is_stateless_pair(view.effective)) {
      out.text += "  All services are stateless: they start here if their addresses are free, and nobody is fenced.\n";
    } else {
      out.text += "  Its resources are not started elsewhere until it is confirmed to be off.\n";
      if (has_stateless_marks(view.effective))
        out.text +=
            "  Only stateless services (requires=nothing) may start before that, if their addresses are free.\n";
    }
  }
  if (status.unclean && is_being_fenced(view, node) && cut_off(view) == nullptr) {
    const std::string doubt = doubt_about_fencing(view, node);
    out.text += formatted("  {}\n", doubt.empty() ? "No action is needed." : doubt);
  }
  if (view.fencing.empty() && !view.state.node(node).evidence &&
      std::ranges::any_of(view.warnings, [&](const Finding& one) {
        return one.code == Code::fencing_cancelled && one.node == status.name;
      })) {
    out.text += "  An administrator has cancelled its fencing (stonith cancel), so no further attempt is made.\n";
  }
  for (const std::string& line : missing_node_advice(view, node)) out.text += formatted("  {}\n", line);
  for (const auto& event : view.state.fencing) {
    if (event.target != node) continue;
    FenceLine line;
    line.event = event;
    line.target = status.name;
    line.by = view.effective.node_name(event.by);
    out.text += "  " + fence_event_text(line, false) + "\n";
  }
  if (status.standby) out.text += formatted("  end standby: duet node unstandby {}\n", status.name);
  if (status.maintenance) {
    out.text += formatted("  {}end maintenance: duet node unmaintenance {}\n", status.unclean ? "after that, " : "",
                          status.name);
  }
  if (status.unclean && cluster_options(view.effective).maintenance_mode)
    out.text += "  after that, end maintenance mode: duet property set maintenance-mode=false\n";
  if (node == view.self && !view.quorate && view.waiting_for_all) {
    out.text += "  it waits until both nodes have been seen once (wait_for_all)\n";
  }
  return out;
}

Explanation why_device(const ClusterView& view, const std::string& id) {
  Explanation out;
  const FenceDevice* device = view.effective.device(id);
  if (device == nullptr) return out;
  const ItemStatus item = device_status(view, *device);
  out.as_wanted = item.role == RunState::started || item.disabled;
  out.text = formatted("Fence device {}: {}\n", id, item_state_text(item, false));
  if (!item.reason.empty()) out.text += formatted("  {}\n", escape_line(item.reason, 400));
  for (const auto& node : view.effective.nodes) {
    const char* const covered = item.failed ? "covered once the device works" : "covered";
    out.text += formatted("  {}: {}\n", node.name, device_covers(*device, node) ? covered : "not covered");
  }
  if (item.failed) {
    const NodeHost* host = silent_host_behind(view, id);
    const std::string broken = host == nullptr ? "the device" : "the host " + host->address;
    out.text += formatted("  repair {} or the way to it; Duet tries again by itself\n", broken);
    out.text += "  to see which step fails: duet stonith test\n";
  }
  if (item.disabled) out.text += formatted("  to resolve: duet stonith enable {}\n", id);
  return out;
}

Explanation why_health_text(const StatusModel& model) {
  Explanation out;
  out.as_wanted = model.reasons.empty();
  out.text = formatted("Health: {}\n", to_string(model.health));
  for (const auto& reason : model.reasons) {
    out.text += formatted("  {}: {}\n", to_string(health_of(reason.severity)), reason.text);
    if (!reason.fix.empty()) out.text += formatted("    next: {}\n", reason.fix);
  }
  out.text = without_repeated_quotes(out.text, model.failed_actions);
  return out;
}

}  // namespace duet::cli

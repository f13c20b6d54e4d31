// SPDX-License-Identifier: Apache-2.0
// See planned_step.hpp.
#include "cli/change/planned_step.hpp"

#include <algorithm>
#include <map>

#include "cli/change/change.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/known_agents.hpp"
#include "core/model/readiness.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"

namespace duet::cli {

namespace {

/// Longer than haproxy needs to test a large configuration, and shorter than the timeout of a hung test.
constexpr Duration renewal_limit = 5s;
/// Enough for the slowest test that is allowed, after an examination that was under way.
constexpr Duration safe_renewal_limit = 25s;

std::map<NodeId, std::uint32_t> readiness_rounds(const ClusterView& view) {
  std::map<NodeId, std::uint32_t> rounds;
  for (const NodeId node : view.state.joined()) {
    if (const auto& readiness = view.state.node(node).fitness.readiness) rounds.emplace(node, readiness->round);
  }
  return rounds;
}

/// The objection to a step whose move would wait for an instance. Such a move has no operation in the plan yet.
std::vector<std::string> waiting_moves(const ClusterView& view, const ClusterState& state, const Plan& plan) {
  const Plan before = plan_of(view);
  for (const auto& [id, placed] : plan.placement) {
    if (placed.why.reason != Reason::awaits_instance || !before.placement.contains(id)) continue;
    if (before.placement.at(id).why != placed.why || (state.resources.contains(id) && state.resources.at(id).preferred))
      return {escape_line(id + ": " + placed.why.text, 400)};
  }
  return {};
}

bool has_effect_on_services(const ClusterView& view, const PlannedStep& step) {
  ClusterConfig config = view.effective;
  ClusterState state = view.state;
  step(config, state);
  const Plan plan = make_plan({config, state, view.quorate, {}, false});
  // What a lost node ran ends without any operation.
  return state.joined() != view.state.joined() || !plan.operations.empty() || !waiting_moves(view, state, plan).empty();
}

/// The health status reports a differing file only after two minutes, but a move uses the target's copy immediately.
void add_differing_files(const ClusterView& view, const Plan& plan, std::vector<std::string>& objections) {
  const std::vector<NodeId> nodes = view.state.joined();
  const auto report = [&](std::size_t n) { return view.state.node(nodes[n]).fitness.readiness.value_or(Readiness{}); };
  if (nodes.size() != 2) return;
  for (const FileDigest& file : differing_files(report(0), report(1))) {
    const auto uses_it = [&](const PlannedOp& op) {
      return acquires(op.action) && serves_through(view.effective, op.resource, file.resource);
    };
    if (!file.name.empty() && std::ranges::any_of(plan.operations, uses_it))
      objections.push_back(
          escape_line("the file " + file.name + " of " + file.resource + " differs between the nodes", 400));
  }
}

/// A storage fault also matters on the node that a service leaves, because both nodes use the same disk: the stop may
/// fail, the device may be missing on both nodes, or that node may mount the disk again at its next boot.
void add_storage_faults(const ClusterView& view, const Plan& plan, std::vector<std::string>& objections) {
  for (const PlannedOp& op : plan.operations) {
    const Primitive* stopped = op.action == Action::stop ? view.effective.primitive(op.resource) : nullptr;
    if (stopped == nullptr || !is_storage(agent_kind(stopped->agent))) continue;
    for (const ServiceNote& fault : view.state.node(op.node).fitness.readiness.value_or(Readiness{}).faults) {
      if (fault.resource != op.resource) continue;
      objections.push_back(escape_line(
          op.resource + " would be stopped on " + view.effective.node_name(op.node) + ", but " + fault.text, 400));
    }
  }
}

/// The new node meets the machine that has taken the address too, and its agent may refuse to start beside that.
void add_address_conflicts(const ClusterView& view, const Plan& plan, std::vector<std::string>& objections) {
  for (const NodeId node : view.state.joined()) {
    for (const ServiceNote& conflict : view.state.node(node).fitness.addresses.conflicts) {
      for (const PlannedOp& op : plan.operations) {
        if (op.resource != conflict.resource || op.action != Action::start) continue;
        objections.push_back(escape_line(
            op.resource + " may not start on " + view.effective.node_name(op.node) + ": " + conflict.text, 400));
      }
    }
  }
}

std::vector<std::string> objections_to(const ClusterView& view, const PlannedStep& step, bool is_renewed,
                                       bool means_to_stop, bool is_safe) {
  ClusterConfig config = view.effective;
  ClusterState state = view.state;
  const std::vector<ServiceRisk> anyway =
      service_risks(view, config, make_plan({config, state, view.quorate, {}, false}));
  step(config, state);
  const Plan plan = make_plan({config, state, view.quorate, {}, false});
  std::vector<std::string> objections = waiting_moves(view, state, plan);
  for (const ServiceRisk& risk : service_risks(view, config, plan)) {
    if ((risk.stops && means_to_stop && !is_safe) ||
        std::ranges::count(anyway, risk.service, &ServiceRisk::service) > 0)
      continue;
    objections.push_back(risk.stops && means_to_stop ? risk.service + " would stop" : escape_line(risk.text, 400));
  }
  add_differing_files(view, plan, objections);
  add_storage_faults(view, plan, objections);
  add_address_conflicts(view, plan, objections);
  if (view.job && view.job->kind == PlannedJob::Kind::reboot)
    objections.push_back(escape_line("the " + view.job->title + " is in progress, and moves services too", 400));
  if (!is_renewed)
    objections.emplace_back("a node has not finished examining its readiness; one of its tests may be slow");
  return objections;
}

}  // namespace

bool renew_readiness(Shell& shell, const Invocation& call) {
  auto view = shell.view();
  if (!view || !(*view)->corosync_connected) return true;
  const auto before = readiness_rounds(**view);
  if (before.size() < 2) return true;  // a node alone has nowhere to move anything
  const Instant deadline = shell.machine().now() + (call.has("safe") ? safe_renewal_limit : renewal_limit);
  AdminRequest request;
  request.command = call.typed;
  request.body = ClusterAction{RenewReadiness{}};
  const auto reply = shell.change(std::move(request), {.timeout = renewal_limit, .progress = {}});
  shell.forget_view();
  if (reply ? reply->error && reply->error->code == Errc::not_permitted : reply.error().code == Exit::not_permitted)
    return true;  // a read-only user has to rely on the latest reports
  while (reply && !reply->error && (view = shell.refresh(deadline - shell.machine().now()))) {
    const auto is_unchanged = [&](const auto& node) {
      return before.contains(node.first) && before.at(node.first) == node.second;
    };
    if (std::ranges::none_of(readiness_rounds(**view), is_unchanged)) return true;
    if (shell.machine().now() >= deadline) break;
  }
  return false;
}

Outcome<void> guard_planned_step(Shell& shell, const Invocation& call, const PlannedStep& step, bool means_to_stop) {
  if (shell.is_file()) return {};
  auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  if (!has_effect_on_services(**view, step)) return {};
  const bool is_renewed = means_to_stop || renew_readiness(shell, call);
  if (view = shell.view(); !view) return tl::unexpected(view.error());
  return raise_objections(shell, call, objections_to(**view, step, is_renewed, means_to_stop, call.has("safe")));
}

Outcome<void> guard_leave(Shell& shell, const Invocation& call, const std::vector<NodeId>& leaving) {
  const auto leave = [&](ClusterConfig& config, ClusterState& /*state*/) { config = as_if_left(config, leaving); };
  return guard_planned_step(shell, call, leave, leaving.size() > 1);
}

Outcome<void> guard_forced_leave(Shell& shell, const Invocation& call, NodeEnd end,
                                 const std::vector<std::string>& nodes, bool all) {
  if (!call.has("safe")) return {};
  const auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  auto leaving = find_nodes(**view, nodes, all);
  if (!leaving) return tl::unexpected(leaving.error());
  // The fencing of a lost node is a repair.
  std::erase_if(*leaving, [&](NodeId node) { return (*view)->state.node(node).membership != Membership::joined; });
  if (leaving->empty()) return {};
  if (end == NodeEnd::leave) return guard_leave(shell, call, *leaving);
  return guard_planned_step(shell, call, [&](ClusterConfig& config, ClusterState& state) {
    for (const NodeId node : *leaving) static_cast<void>(lose_node(config, state, node));
  });
}

Outcome<void> raise_objections(Shell& shell, const Invocation& call, const std::vector<std::string>& objections) {
  if (objections.empty()) return {};
  if (call.has("safe") && !call.has("dry-run")) {
    return failure({.code = Exit::dangerous,
                    .what = join(objections, "; "),
                    .fix = "repair that first, or omit --safe to proceed"});
  }
  for (const std::string& objection : objections)
    shell.warn(call.has("safe") ? "--safe would refuse this: " + objection : objection);
  return can_ask(shell, call) ? ask_to_continue(shell) : Outcome<void>{};
}

bool can_ask(Shell& shell, const Invocation& call) {
  return !call.has("dry-run") && !shell.yes && !shell.force && !shell.quiet && shell.machine().input_is_terminal &&
         shell.err_terminal();
}

Outcome<void> ask_to_continue(Shell& shell) {
  shell.note("Continue (yes/no)? ");
  if (shell.machine().read_line(false) == "yes") return {};
  return failure({.code = Exit::dangerous, .what = "not confirmed, nothing was done"});
}

void warn_of_failed_services(Shell& shell) {
  const auto view = shell.view();
  if (!view) return;
  const Plan plan = plan_of(**view);
  for (const auto& [id, resource] : (*view)->state.resources) {
    const auto placed = plan.placement.find(id);
    if (placed == plan.placement.end() || placed->second.node || placed->second.why.reason == Reason::disabled)
      continue;
    if (std::ranges::any_of(resource.on, [](const auto& place) { return !place.second.failures.empty(); }))
      shell.warn(id + " has failed and runs on no node: " + stopped_reason(**view, plan, id));
  }
}

}  // namespace duet::cli

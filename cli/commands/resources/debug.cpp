// SPDX-License-Identifier: Apache-2.0
// resource debug-start, debug-stop, debug-monitor: an agent's action by hand on this node, with all that it says. The
// cluster must not be in charge of the resource meanwhile, and a start needs the same proofs as one by the cluster
// (S1).

#include <algorithm>

#include "cli/agents/catalog.hpp"
#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/stop_time.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "core/policy/plan.hpp"
#include "core/policy/starting.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// Neither started nor stopped by the cluster: for a start on any node, for a stop on this one.
Outcome<void> needs_free_hand(const ClusterView& view, const Primitive& primitive, bool start) {
  const ClusterConfig& config = view.effective;
  const ResourceOptions options = resource_options(config, primitive);
  const Node* self = config.node(view.self);
  const bool free = !options.managed || options.maintenance || cluster_options(config).maintenance_mode ||
                    (!start && self != nullptr && node_options(*self).maintenance);
  if (free) return {};
  return failure({.what = formatted("the cluster manages {}", primitive.id),
                  .why = start ? "the cluster may start it on the other node at the same time"
                               : "the cluster would start it again",
                  .fix = formatted("duet resource unmanage {0}; when done: duet resource manage {0}", primitive.id),
                  .subject = primitive.id});
}

/// Only this resource, free to run here and nowhere else: what is left to hold a start back is that it may run
/// somewhere, or that nobody knows.
Plan plan_for_here(const ClusterView& view, const Primitive& primitive) {
  ClusterConfig config;
  config.name = view.effective.name;
  config.nodes = view.effective.nodes;
  for (auto& node : config.nodes) node.attributes.clear();
  for (const char* kept : {"stonith-enabled", "no-quorum-policy"}) {
    const auto found = view.effective.properties.find(kept);
    if (found != view.effective.properties.end()) config.properties.insert(*found);
  }
  config.devices = view.effective.devices;
  config.levels = view.effective.levels;
  config.primitives = {primitive};
  config.primitives.front().meta.clear();
  config.locations = {{"here", primitive.id, view.self, Score::infinity()}};
  ClusterState state = view.state;
  if (!policy::is_being_deleted(state, primitive)) state.prepared.reset();  // its maintenance does not count either
  ResourceState& resource = state.resources[primitive.id];
  resource.fatal = false;
  resource.preferred.reset();
  for (auto& [node, on] : resource.on) {
    on.failures.clear();
    on.hard_ban = false;
    on.unavailable.reset();
    on.caused_fencing = false;
  }
  return make_plan({config, state, view.quorate, view.unsafe.empty() ? "" : view.unsafe.front().text});
}

Outcome<void> may_start_here(const ClusterView& view, const Primitive& primitive) {
  const std::string here = view.effective.node_name(view.self);
  std::string why = formatted("it is already running or starting on {}", here);
  const Plan plan = plan_for_here(view, primitive);
  for (const PlannedOp& step : plan.operations) {
    if (step.action != Action::start || step.node != view.self) continue;
    if (step.ready) return {};
    if (!step.waits_for.empty()) why = step.waits_for.front().text;
  }
  const auto placed = plan.placement.find(primitive.id);
  if (placed != plan.placement.end() && placed->second.node != view.self) why = placed->second.why.text;
  return failure({.what = formatted("{} must not be started on {} now", primitive.id, here),
                  .why = escape_line(why, 400),
                  .fix = formatted("duet status {0}; duet resource refresh {0}", primitive.id),
                  .subject = primitive.id});
}

OcfCall call_of(const ClusterView& view, const Primitive& primitive, const std::string& action) {
  OcfCall call;
  call.resource = primitive.id;
  call.provider = primitive.agent.provider;
  call.type = primitive.agent.type;
  call.action = action;
  for (const Operation& operation : primitive.operations) {  // its most frequent monitor; others do not recur
    if (operation.action != action || operation.interval == Duration{0}) continue;
    if (call.interval == Duration{0} || operation.interval < call.interval) call.interval = operation.interval;
  }
  call.timeout = operation_timeout(view.effective, primitive.operations, action, call.interval);
  if (action == "stop" && primitive.agent.standard == "systemd" && stop_follows_unit(primitive))
    call.timeout = unit_stop_limit(call.timeout, Duration{0});
  call.node_name = view.effective.node_name(view.self);
  call.parameters = primitive.parameters;
  call.meta = agent_meta(view.effective, primitive, view.self, nullptr);
  call.tool_directory = default_tool_directory;
  return call;
}

void show_environment(Shell& shell, const OcfCall& call) {
  const auto environment = ocf_environment(call);
  if (!environment) return;
  for (const auto& entry : *environment) {
    const std::string name = entry.substr(0, entry.find('='));
    constexpr std::string_view prefix = "OCF_RESKEY_";
    const bool hidden = name.starts_with(prefix) && is_secret(name.substr(prefix.size()));
    shell.out(formatted("  {}\n", hidden ? name + "=<hidden>" : escape_line(entry, 1000)));
  }
}

std::string operation_text(const OperationResult& result) {
  std::string text = formatted("Operation {} for {} ({}) returned: '{}' ({})\n", result.action, result.resource,
                               result.agent, result.meaning, result.exit_code);
  for (const auto& line : result.output) text += formatted("  {}\n", line);
  return text;
}

/// The cluster has not seen what was done: it looks before it does anything with the resource.
void let_cluster_look(Shell& shell, const Invocation& call, const ObjectId& id, NodeId self) {
  const ClusterAction look = CleanupResource{id, self, true, true};
  if (auto told = send_change(shell, call, look, false); !told) {
    shell.warn(formatted("duetd was not notified of the manual operation on {}: {}", id, told.error().what),
               formatted("before it is managed again: duet resource refresh {}", id));
  }
}

Outcome<Exit> by_hand(Shell& shell, const Invocation& call, const std::string& action) {
  auto found = DUET_TRY(shell.view());
  const ClusterView view = *found;
  const std::string& id = call.args[0];
  DUET_TRY(need(view.effective, id, Wanted::primitive));
  const Primitive& primitive = *view.effective.primitive(id);
  const bool changes = action != "monitor";
  if (changes) {
    DUET_TRY(needs_free_hand(view, primitive, action == "start"));
  }
  if (action == "start") {
    DUET_TRY(may_start_here(view, primitive));
  }
  if (call.has("dry-run")) {
    return would(shell, formatted("The {} of {} would run on {}.", action, id, view.node_name));
  }
  if (!shell.machine().root) {
    return failure({.code = Exit::not_permitted, .what = "agents run as root", .fix = "sudo duet " + call.typed});
  }
  const OcfCall ocf = call_of(view, primitive, action);
  if (call.has("full") && primitive.agent.standard == "ocf" && shell.format == Format::text)
    show_environment(shell, ocf);
  auto output = shell.agents().act(primitive.agent, ocf);
  if (changes) let_cluster_look(shell, call, id, view.self);
  if (!output) return std::unexpected(output.error());
  OperationResult result{id,
                         primitive.agent.text(),
                         action,
                         view.node_name,
                         output->exit_code,
                         std::string{exit_code_text(output->exit_code).value_or("unknown")},
                         {}};
  for (const auto line : split(output->text, '\n')) {
    if (!line.empty()) result.output.push_back(escape_line(line, 2000));
  }
  shell.out(shell.format == Format::json ? operation_json(result) : operation_text(result));
  return static_cast<Exit>(output->exit_code);
}

}  // namespace

Outcome<Exit> debug_start(Shell& shell, const Invocation& call) {
  return by_hand(shell, call, "start");
}
Outcome<Exit> debug_stop(Shell& shell, const Invocation& call) {
  return by_hand(shell, call, "stop");
}
Outcome<Exit> debug_monitor(Shell& shell, const Invocation& call) {
  return by_hand(shell, call, "monitor");
}

}  // namespace duet::cli

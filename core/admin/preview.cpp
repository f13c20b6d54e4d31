// SPDX-License-Identifier: Apache-2.0
// Compares the state at rest after the change with the state now.
#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <optional>

#include "core/admin/admin.hpp"
#include "core/model/clone.hpp"
#include "core/model/move.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

using Places = std::map<ObjectId, std::optional<NodeId>>;

Places active_places(const ClusterConfig& config, const ClusterState& state) {
  Places places;
  for (const Primitive& primitive : config.primitives) {
    std::optional<NodeId>& place = places[primitive.id];
    for (const auto& [id, node] : state.nodes) {
      const ResourceOnNode* on = state.find(primitive.id, id);
      const bool active = on != nullptr && node.membership != Membership::absent &&
                          (on->activity == Activity::running || on->activity == Activity::failed);
      if (active && !place) place = id;
    }
  }
  return places;
}

bool has_two_instances(const ClusterConfig& config, const ObjectId& id) {
  return clone_options(config, id).value_or(CloneOptions{.max = 1}).max > 1;
}

std::string_view verb(Action action) {
  switch (action) {
    case Action::probe:
    case Action::monitor:
      return "Probe";
    case Action::start:
      return "Start";
    case Action::stop:
      return "Stop";
    case Action::promote:
      return "Promote";
    case Action::demote:
      return "Demote";
    case Action::notify:
      return "Notify";
    case Action::migrate_to:
    case Action::migrate_from:
      return "Migrate";
    case Action::reload:
      return "Reload";
  }
  return "Probe";
}

/// Starts that are wanted at the end and cannot begin: the reader must know that a service stays down.
void add_waiting(const ClusterConfig& config, const Forecast& result, bool quorate, std::string& out) {
  const Plan rest = make_plan({config, result.end, quorate, {}, false});
  for (const PlannedOp& step : rest.operations) {
    if (step.action == Action::probe || step.action == Action::migrate_from || step.waits_for.empty()) continue;
    out += fmt::format("Waits: {} {} {}: {}\n", verb(step.action), step.resource, config.node_name(step.node),
                       step.waits_for.front().text);
  }
  for (const auto& [id, why] : rest.blocked) out += fmt::format("Blocked: {}: {}\n", id, why.text);
}

std::string describe(const ClusterConfig& before, const ClusterConfig& after, const ClusterState& state,
                     const Forecast& result, bool quorate) {
  std::string out;
  for (const auto& round : result.rounds) {
    for (const PlannedOp& step : round) {
      if (step.action == Action::probe || step.action == Action::migrate_to) continue;
      out += fmt::format("{} {} {}{}\n", verb(step.action), step.resource, after.node_name(step.node),
                         step.action == Action::reload ? " (a restart, if its agent cannot reload that change)" : "");
    }
  }
  for (const FenceDemand& demand : result.fences) {
    out += fmt::format("Fence {}: {}\n", after.node_name(demand.target), demand.why);
  }
  const Places was = active_places(before, state);
  const Places is = active_places(after, result.end);
  for (const auto& [id, node] : was) {
    const auto now = is.find(id);
    if (!node || (now != is.end() && now->second == node)) continue;
    // The lines above tell which instances of a clone stop; none of them moves.
    if (now != is.end() && now->second && (has_two_instances(before, id) || has_two_instances(after, id))) continue;
    const std::string from = before.node_name(*node);
    if (now == is.end()) {
      const ResourceOnNode* on = result.end.find(id, *node);
      const bool stopped = on != nullptr && on->activity == Activity::stopped;
      out += stopped ? fmt::format("{} would be deleted\n", id)
                     : fmt::format("{} is deleted while it is active on {}\n", id, from);
    } else if (!now->second) {
      out += fmt::format("{} would not run any more\n", id);
    } else {
      out += fmt::format("{} would move from {} to {}\n", id, from, after.node_name(*now->second));
    }
  }
  add_waiting(after, result, quorate, out);
  if (!result.settled) out += "The cluster would not reach a stable state.\n";
  if (out.empty()) out = "Nothing would start, stop or move.\n";
  return out;
}

}  // namespace

std::string preview(const ClusterConfig& before, const ClusterConfig& after, const ClusterState& state, bool quorate) {
  const ClusterState committed = state_after_commit(before, after, state);
  return describe(before, after, state, forecast({after, committed, quorate, {}}), quorate);
}

std::string preview_in_steps(const ClusterConfig& before, const ClusterConfig& stopping, const ClusterConfig& after,
                             const ClusterState& state, bool quorate) {
  const Forecast first = forecast({stopping, state, quorate, {}});
  const ClusterState committed = state_after_commit(stopping, after, first.end);
  Forecast both = forecast({after, committed, quorate, {}});
  both.rounds.insert(both.rounds.begin(), first.rounds.begin(), first.rounds.end());
  both.fences.insert(both.fences.begin(), first.fences.begin(), first.fences.end());
  both.settled = both.settled && first.settled;
  return describe(before, after, state, both, quorate);
}

ClusterState state_after_commit(const ClusterConfig& before, const ClusterConfig& after, ClusterState state) {
  for (const Primitive& now : after.primitives) {
    const Primitive* was = before.primitive(now.id);
    const auto resource = state.resources.find(now.id);
    if (was == nullptr || resource == state.resources.end()) continue;
    if (was->agent != now.agent || was->parameters != now.parameters) note_changed_parameters(state, *was, now);
  }
  return state;
}

std::string preview(const ClusterConfig& config, const ClusterState& state, const MoveResource& request, bool quorate) {
  ClusterState asked = state;
  begin_move(config, asked, request.id, request.target);
  return describe(config, config, state, forecast({config, asked, quorate, {}}), quorate);
}

}  // namespace duet

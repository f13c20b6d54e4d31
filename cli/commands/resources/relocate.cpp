// SPDX-License-Identifier: Apache-2.0
// resource relocate: moves resources to where the policy would place them if nothing kept them where they are, which
// stickiness and moves by hand do.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/waiting/services.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/result_json.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/policy/plan.hpp"

namespace duet::cli {

namespace {

constexpr const char* stickiness = "resource-stickiness";

/// Where it all would be without stickiness and one-time moves.
Plan free_plan(const ClusterView& view) {
  ClusterConfig config = view.effective;
  config.resource_defaults.erase(stickiness);  // without it nothing holds a resource
  for (auto& primitive : config.primitives) primitive.meta.erase(stickiness);
  for (auto& group : config.groups) group.meta.erase(stickiness);
  ClusterState state = view.state;
  for (auto& [id, resource] : state.resources) resource.preferred.reset();
  return make_plan({config, state, view.quorate, view.unsafe.empty() ? "" : view.unsafe.front().text});
}

/// What moves as one: groups, and resources of no group.
std::vector<ObjectId> units_of(const ClusterConfig& config, const std::vector<std::string>& named) {
  std::vector<ObjectId> units;
  const auto add = [&](const ObjectId& id) {
    if (config.clone_around(id) != nullptr) return;  // stickiness holds neither its instances nor its role
    const Group* group = config.group_of(id);
    const ObjectId& unit = group == nullptr ? id : group->id;
    if (!std::ranges::contains(units, unit)) units.push_back(unit);
  };
  for (const auto& id : named) add(id);
  if (!named.empty()) return units;
  for (const auto& primitive : config.primitives) add(primitive.id);
  return units;
}

/// The moves that bring the named resources, or all, to their best places.
Outcome<std::vector<MoveResource>> moves_to_best(const ClusterView& view, const std::vector<std::string>& named) {
  for (const auto& id : named) {
    DUET_TRY(need(view.effective, id, Wanted::resource));
  }
  const Plan plan = free_plan(view);
  std::vector<MoveResource> moves;
  for (const auto& unit : units_of(view.effective, named)) {
    const auto members = primitives_of(view.effective, unit);
    const auto running = active_nodes(view, members);
    const auto best = plan.placement.find(members.front());
    if (running.size() != 1 || best == plan.placement.end() || !best->second.node) continue;
    if (*best->second.node != running.front()) moves.push_back({unit, *best->second.node});
  }
  return moves;
}

Outcome<void> send_all(Shell& shell, const Invocation& call, const std::vector<MoveResource>& moves,
                       const ClusterConfig& config) {
  AdminReply last;
  for (const auto& move : moves) {
    const ClusterAction action = move;
    last = DUET_TRY(send_change(shell, call, action, false));
    shell.note(formatted("{}: to {}\n", move.id, config.node_name(move.target)));
  }
  if (shell.format == Format::json) shell.out(result_json({.changed = true, .dry_run = false, .reply = last}));
  return {};
}

void show(Shell& shell, const ClusterView& view, const Outlook& outlook) {
  Simulation simulation;
  add_outlook(view, outlook, simulation);
  shell.out(shell.format == Format::json ? simulation_json(simulation) : simulation_text(simulation));
}

}  // namespace

Outcome<Exit> relocate_show(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  auto moves = DUET_TRY(moves_to_best(*view, call.args));
  show(shell, *view, foresee(*view, {.moves = moves}));
  return Exit::ok;
}

Outcome<Exit> relocate_run(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  auto moves = DUET_TRY(moves_to_best(*view, call.args));
  Proposal proposal{.moves = moves};
  for (const MoveResource& move : moves)
    std::ranges::copy(primitives_of(view->effective, move.id), std::back_inserter(proposal.goal.ids));
  const auto approval = DUET_TRY(approve(shell, call, proposal));
  if (call.has("dry-run")) {
    show(shell, approval.before, approval.outlook);
    return Exit::ok;
  }
  if (moves.empty()) return unchanged(shell);
  const ClusterConfig& config = approval.before.effective;
  DUET_TRY(send_all(shell, call, moves, config));
  if (!call.has("wait")) return Exit::ok;
  for (const auto& move : moves) {
    const Goal goal{.ids = primitives_of(config, move.id), .say_where = true, .named = move.id, .target = move.target};
    auto done = wait_for(shell, goal, approval.wait_limit);
    if (!done || *done != Exit::ok) return done;
  }
  DUET_TRY(await_services(shell, call, approval.before, approval.outlook, approval.wait_limit));
  return Exit::ok;
}

/// pcs removes here what an interrupted run has left. Ours are moves that could not be done yet.
Outcome<Exit> relocate_clear(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  std::vector<MoveResource> waiting;
  for (const auto& unit : units_of(view->effective, {})) {
    const auto members = primitives_of(view->effective, unit);
    const auto running = active_nodes(*view, members);
    const bool wanted_elsewhere = std::any_of(members.begin(), members.end(), [&](const ObjectId& id) {
      const auto resource = view->state.resources.find(id);
      const bool moving = resource != view->state.resources.end() && resource->second.preferred;
      return moving && running.size() == 1 && *resource->second.preferred != running.front();
    });
    if (wanted_elsewhere) waiting.push_back({unit, running.front()});
  }
  if (waiting.empty()) return unchanged(shell);
  if (call.has("dry-run")) {
    show(shell, *view, foresee(*view, {.moves = waiting}));
    return Exit::ok;
  }
  const ClusterConfig config = view->effective;
  DUET_TRY(send_all(shell, call, waiting, config));
  return Exit::ok;
}

}  // namespace duet::cli

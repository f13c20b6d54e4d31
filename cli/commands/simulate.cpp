// SPDX-License-Identifier: Apache-2.0
// simulate: the policy of duetd on a copy of the state to which something has happened.
#include "cli/commands/declared.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/lookup.hpp"
#include "cli/commands/outlook.hpp"
#include "cli/commands/suppose.hpp"
#include "cli/render/outage.hpp"
#include "core/admin/admin.hpp"

namespace duet::cli {

namespace {

/// The configuration that -f or --at names; else the one that is there.
Outcome<ClusterConfig> wanted_config(Shell& shell, const Invocation& call, const ClusterConfig& now) {
  const auto path = call.value("file");
  const auto number = call.value("at");
  if (path && number) return usage_failure("-f and --at cannot be given together", "give one of them");
  if (path) return declared_config(shell, now, *path, false);
  if (!number) return now;
  auto reply = shell.history(all_commits);
  if (!reply) return tl::unexpected(reply.error());
  auto commit = find_commit(*reply, *number);
  if (!commit) return tl::unexpected(commit.error());
  return (*commit)->config;
}

}  // namespace

Outcome<Exit> simulate(Shell& shell, const Invocation& call) {
  auto found = shell.view();
  if (!found) return tl::unexpected(found.error());
  const ClusterView& view = **found;
  auto config = wanted_config(shell, call, view.effective);
  if (!config) return tl::unexpected(config.error());

  Simulation simulation;
  for (const Primitive& item : view.effective.primitives) {
    const std::string place = place_name(view.effective, view.state, item.id);
    if (config->primitive(item.id) != nullptr || place.empty()) continue;
    simulation.steps.push_back({"stop", item.id, place, "it is not in that configuration"});
    simulation.places.push_back({item.id, place, "", "it is not in that configuration"});
  }
  ClusterState state = state_after_commit(view.effective, *config, view.state);
  auto not_fenced = suppose(shell, call, *config, state, simulation);
  if (!not_fenced) return tl::unexpected(not_fenced.error());
  add_outlook(view, *config, state, *not_fenced, simulation);
  std::vector<OutageStep> steps;
  for (const auto& step : simulation.steps) {
    if (step.action == "start" || step.action == "stop") steps.push_back({step.action == "start", step.resource});
  }
  if (const auto events = shell.events(0)) {
    std::string outage = expected_outage(steps, *events);
    if (!outage.empty()) simulation.notes.push_back(outage.substr(0, outage.size() - 1));
  }
  shell.out(shell.format == Format::json ? simulation_json(simulation) : simulation_text(simulation));
  return simulation.all_served() ? Exit::ok : Exit::failed;
}

}  // namespace duet::cli

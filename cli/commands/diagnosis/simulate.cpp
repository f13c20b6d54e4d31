// SPDX-License-Identifier: Apache-2.0
// simulate: applies hypothetical events to a copy of the cluster state, and runs duetd's policy on it.

#include <algorithm>

#include "cli/change/declared/declared.hpp"
#include "cli/commands/configuration/declared_file.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/diagnosis/suppose.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/cib/status.hpp"
#include "cli/render/preview.hpp"
#include "cli/words/lookup.hpp"
#include "core/admin/admin.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// The configuration that -f or --at names; else the one that is there.
Outcome<ClusterConfig> wanted_config(Shell& shell, const Invocation& call, const ClusterConfig& now) {
  const auto path = call.value("file");
  const auto number = call.value("at");
  if (path && number) return usage_failure("-f and --at cannot be given together", "give one of them");
  if (path)
    return declared_file(shell, now, *path, false).transform([](Declared file) { return std::move(file.config); });
  if (!number) return now;
  auto reply = DUET_TRY(shell.history(all_commits));
  auto commit = DUET_TRY(find_commit(reply, *number));
  return commit->config;
}

/// A prediction asks no device, so it also holds for the agent that will replace one which duet cannot use.
void assume_working_devices(ClusterConfig& config, Simulation& simulation) {
  for (FenceDevice& device : config.devices) {
    if (device.agent.starts_with("fence_")) continue;
    simulation.notes.push_back(
        formatted("duet cannot use the stonith plug-in {} of {}; the prediction assumes a fence agent in its place",
                  device.agent, device.id));
    device.agent = "fence_assumed";
  }
  // Pacemaker sets it when sbd runs. Fencing by the watchdog alone has a property of its own, which stays unsupported.
  if (const auto watchdog = config.properties.extract("have-watchdog");
      watchdog && parse_bool(watchdog.mapped()) == true) {
    simulation.notes.emplace_back(
        "duet uses sbd only through a fence_sbd device; the prediction assumes other devices");
  }
}

/// From here on the shell sees the cluster of the CIB. False: its configuration is invalid, so there is no prediction.
Outcome<bool> enter_cib(Shell& shell, const std::string& path, Simulation& simulation) {
  const auto root = DUET_TRY(read_xml_file(path));
  const std::int64_t now = shell.machine().unix_ms();
  auto cib = DUET_TRY(read_cib(root, {.unix_ms = now}));
  assume_working_devices(cib.config, simulation);
  review_cib(cib);
  simulation.unsupported = cib.texts(Fate::unsupported);
  if (std::ranges::any_of(validate(cib.config), &Finding::is_error)) {
    simulation.notes.emplace_back("there is no prediction, because duet would refuse this configuration");
    return false;
  }
  if (const std::size_t count = cib.texts(Fate::no_effect).size(); count > 0) {
    simulation.notes.push_back(formatted("settings without effect: {}; 'duet import' lists them", count));
  }
  shell.connect_to(fixed_connection(cib_view(root, cib, now, simulation)));
  return true;
}

Outcome<void> predict(Shell& shell, const Invocation& call, Simulation& simulation) {
  const ClusterView& view = *DUET_TRY(shell.view());
  auto config = DUET_TRY(wanted_config(shell, call, view.effective));

  for (const Primitive& item : view.effective.primitives) {
    const std::string place = place_name(view.effective, view.state, item.id);
    if (config.primitive(item.id) != nullptr || place.empty()) continue;
    simulation.steps.push_back({"stop", item.id, place, "it is not in that configuration"});
    simulation.places.push_back({item.id, place, "", "it is not in that configuration"});
  }
  ClusterState state = state_after_commit(view.effective, config, view.state);
  auto not_fenced = DUET_TRY(suppose(shell, call, config, state, simulation));
  if (simulation.no_node_left) {
    for (const Primitive& item : config.primitives) {
      simulation.places.push_back({item.id, place_name(view.effective, view.state, item.id), "", "no node is left"});
    }
    return {};
  }
  const Outlook outlook = foresee(view, {.then = config, .supposed = state, .not_fenced = not_fenced});
  add_outlook(view, outlook, simulation);
  const std::string outage = expected_outage(outlook, shell.events(0).value_or(std::vector<ClusterEvent>{}));
  if (!outage.empty()) simulation.notes.push_back(outage.substr(0, outage.size() - 1));
  return {};
}

}  // namespace

Outcome<Exit> simulate(Shell& shell, const Invocation& call) {
  Simulation simulation;
  const auto cib = call.value("cib");
  const Outcome<bool> is_valid = cib ? enter_cib(shell, *cib, simulation) : true;
  DUET_TRY(is_valid);
  DUET_TRY(*is_valid ? predict(shell, call, simulation) : Outcome<void>{});
  shell.out(shell.format == Format::json ? simulation_json(simulation) : simulation_text(simulation));
  return (cib ? simulation.unsupported.empty() : simulation.all_served()) ? Exit::ok : Exit::failed;
}

}  // namespace duet::cli

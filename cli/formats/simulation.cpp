// SPDX-License-Identifier: Apache-2.0
// Steps first, then places: the order in which it would be seen.
#include "cli/formats/simulation.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

std::string reason(const std::string& why) {
  return why.empty() ? "" : "  (" + escape_line(why, 200) + ")";
}

std::string place_text(const Simulation::Place& place) {
  if (place.after.empty()) return place.before.empty() ? "stopped" : formatted("stopped, was on {}", place.before);
  if (place.before == place.after) return formatted("stays on {}", place.after);
  return place.before.empty() ? formatted("on {}", place.after) : formatted("{} -> {}", place.before, place.after);
}

}  // namespace

bool Simulation::all_served() const {
  return !split && !unready && std::none_of(places.begin(), places.end(), [](const Place& place) {
    return !place.before.empty() && place.after.empty();
  });
}

std::string simulation_text(const Simulation& simulation) {
  std::string text = "Steps:\n";
  if (simulation.steps.empty()) text += "  none\n";
  for (const auto& step : simulation.steps) {
    std::string action = step.action;
    action.front() = static_cast<char>(action.front() - 'a' + 'A');
    text += formatted("  {} {}{}{}{}\n", action, step.resource, step.resource.empty() ? "" : " ", step.node,
                      reason(step.why));
  }
  text += "Places:\n";
  for (const auto& place : simulation.places) {
    text += formatted("  {}: {}{}\n", place.resource, place_text(place), reason(place.why));
  }
  for (const auto& wait : simulation.waits) text += formatted("Waits: {}\n", escape_line(wait, 400));
  for (const auto& note : simulation.notes) text += formatted("Note: {}\n", escape_line(note, 400));
  for (const auto& item : simulation.unsupported) text += formatted("Unsupported: {}\n", item);
  if (!simulation.settled) text += "The cluster would not reach a stable state.\n";
  return text + "Nothing was changed.\n";
}

std::string simulation_json(const Simulation& simulation) {
  using Json = nlohmann::ordered_json;
  Json json{{"schema", "duet.simulation/1"}, {"all_served", simulation.all_served()}, {"settled", simulation.settled}};
  json["steps"] = Json::array();
  for (const auto& step : simulation.steps) {
    json["steps"].push_back(
        {{"action", step.action}, {"resource", step.resource}, {"node", step.node}, {"why", step.why}});
  }
  json["places"] = Json::array();
  for (const auto& place : simulation.places) {
    json["places"].push_back(
        {{"resource", place.resource}, {"before", place.before}, {"after", place.after}, {"why", place.why}});
  }
  json["waits"] = simulation.waits;
  json["notes"] = simulation.notes;
  json["final"] = simulation.final_roles;
  json["fenced"] = json["actions"] = Json::array();
  for (const auto& step : simulation.steps) {
    if (step.action == "fence") {
      json["fenced"].push_back(step.node);
    } else {
      json["actions"].push_back({{"action", step.action}, {"resource", step.resource}, {"node", step.node}});
    }
  }
  json["unsupported"] = simulation.unsupported;
  return json_text(json);
}

}  // namespace duet::cli

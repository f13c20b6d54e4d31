// SPDX-License-Identifier: Apache-2.0
// See started_units.hpp.
#include "platform/units/started_units.hpp"

#include <algorithm>
#include <set>

#include "core/agentapi/agent_name.hpp"

namespace duet::units {

namespace {

constexpr std::size_t units_read_max = 256;  ///< in one walk along dependencies

bool is_program(const std::string& path, std::string_view name) {
  return std::string_view{path}.substr(path.rfind('/') + 1) == name;
}

bool does_nothing(const std::string& program) {
  return is_program(program, "true") || is_program(program, "echo");
}

/// Its dependencies, and what it starts by `ExecStart=systemctl start ...` without a command to stop it.
std::vector<std::string> started_directly(const UnitDescription& unit) {
  std::vector<std::string> started = unit.wants;
  started.append_range(unit.holds);
  if (unit.programs.empty() || !is_program(unit.programs.front(), "systemctl") ||
      !std::ranges::all_of(unit.stop_programs, does_nothing))
    return started;
  bool follows_verb = false;
  for (const std::string& word : unit.arguments) {
    if (follows_verb && !word.starts_with('-')) started.push_back(full_unit_name(word));
    follows_verb = follows_verb || word == "start" || word == "restart";
  }
  return started;
}

/// The unit and those that duet-execd stops with it (daemon/execd/runs/unit_family.hpp).
std::set<std::string> stopped_with(const std::string& name, const UnitLookup& lookup) {
  std::set<std::string> family{name};
  for (std::vector<std::string> ahead{name}; !ahead.empty() && family.size() < units_read_max;) {
    const auto unit = lookup(ahead.back());
    ahead.pop_back();
    if (!unit) continue;
    family.insert(unit->triggered_by.begin(), unit->triggered_by.end());
    for (const auto* const others : {&unit->parts, &unit->required_by, &unit->requisite_of, &unit->triggers}) {
      for (const std::string& other : *others) {
        if (family.insert(other).second) ahead.push_back(other);
      }
    }
  }
  return family;
}

bool keeps_running(const std::string& name, const units::UnitDescription& unit) {
  if (name.ends_with(".service")) return unit.type != "oneshot" || unit.remains_after_exit;
  return !name.ends_with(".slice") && !name.ends_with(".device") && name != "-.mount";
}

}  // namespace

bool only_delegates(const std::string& program) {
  return does_nothing(program) || is_program(program, "systemctl");
}

bool only_wraps(const std::string& name, const UnitDescription& unit) {
  return name.ends_with(".target") ||
         ((unit.remains_after_exit || unit.type == "oneshot") && std::ranges::all_of(unit.programs, only_delegates) &&
          std::ranges::all_of(unit.stop_programs, does_nothing));
}

std::vector<std::string> strays_of(const std::string& name, const UnitDescription& wrapper, const UnitLookup& lookup) {
  // Duet keeps the wrapper from starting at boot, so a boot starts nothing through it.
  const UnitLookup without_wrapper = [&](const std::string& other) {
    return other == name || std::ranges::contains(wrapper.names, other) ? std::nullopt : lookup(other);
  };
  const std::set<std::string> family = stopped_with(name, lookup);
  std::vector<std::string> strays;
  std::set<std::string> seen{name, "network-online.target"};  // corosync needs that one on both nodes
  for (std::vector<UnitDescription> ahead{wrapper}; !ahead.empty() && seen.size() < units_read_max;) {
    const std::vector<std::string> started = started_directly(ahead.back());
    ahead.pop_back();
    for (const std::string& other : started) {
      const auto unit = seen.insert(other).second ? lookup(other) : std::nullopt;
      // A unit that starts at boot is meant to run on both nodes.
      if (!unit || unit->load_state != "loaded" || !starter_at_boot(*unit, without_wrapper).empty()) continue;
      if (only_wraps(other, *unit)) ahead.push_back(*unit);
      if (!other.ends_with(".target") && !family.contains(other) && keeps_running(other, *unit))
        strays.push_back(other);
    }
  }
  return strays;
}

Reached find_started_with(const std::string& name, const UnitLookup& lookup, const UnitTest& test) {
  std::set<std::string> seen{name};
  for (std::vector<std::string> ahead{name}; !ahead.empty();) {
    const std::string next = std::move(ahead.back());
    ahead.pop_back();
    const auto unit = lookup(next);
    if (!unit || seen.size() > units_read_max) return {.is_complete = false};
    if (unit->load_state != "loaded") continue;
    if (next != name && test(next, *unit)) return {next};
    // systemd drops the job of a unit that is active, and with it the jobs that only this one has asked for.
    if (next != name && unit->active_state == "active") continue;
    for (const auto& others : {started_directly(*unit), unit->required, unit->triggers, unit->successors}) {
      for (const std::string& other : others) {
        if (seen.insert(other).second) ahead.push_back(other);
      }
    }
  }
  return {};
}

}  // namespace duet::units

// SPDX-License-Identifier: Apache-2.0
// See unit_facts.hpp.
#include "daemon/admind/unit_facts.hpp"

#include <algorithm>
#include <set>

#include "core/base/limits.hpp"

namespace duet::admind {

namespace {

constexpr std::size_t units_read_max = 256;  ///< in one walk along dependencies

bool names_unit(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::contains(names, name);
}

bool is_running(const units::UnitDescription& unit) {
  return unit.active_state != "inactive" && unit.active_state != "failed";
}

void add_related(std::vector<std::string>& names, const std::string& name) {
  if (names.size() < related_units_max && !names_unit(names, name)) names.push_back(name);
}

std::int64_t stop_timeout_of(const units::UnitDescription& unit) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(unit.stop_timeout_us / 1000, limits::duration_max / 1ms));
}

/// A oneshot service that does work of its own, such as nfs-server, is no wrapper, although it has no process either.
bool is_wrapper(const std::string& name, const units::UnitDescription& unit) {
  if (name.ends_with(".target")) return true;
  if (!unit.remains_after_exit) return false;
  const auto delegates = [](const std::string& program) {
    return program.ends_with("/true") || program.ends_with("/systemctl");
  };
  const auto is_part = [&](const std::string& other) { return names_unit(unit.parts, other); };
  return is_init_script(unit) || std::all_of(unit.programs.begin(), unit.programs.end(), delegates) ||
         std::any_of(unit.wants.begin(), unit.wants.end(), is_part);
}

void add_members(const units::UnitDescription& unit, const UnitLookup& lookup, UnitFact& fact) {
  for (const std::string& part : unit.parts) add_related(fact.members, part);
  for (const std::string& member : fact.members) {
    if (const auto other = lookup(member))
      fact.stop_timeout_ms = std::max(fact.stop_timeout_ms, stop_timeout_of(*other));
  }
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

/// The units that a wrapper starts, also through other targets, and that outlast its stop.
void add_strays(const units::UnitDescription& wrapper, const UnitLookup& lookup, UnitFact& fact) {
  // Duet disables the wrapper, so a boot starts nothing through it.
  const UnitLookup without_wrapper = [&](const std::string& other) {
    return other == fact.name || names_unit(wrapper.names, other) ? std::nullopt : lookup(other);
  };
  const std::set<std::string> family = stopped_with(fact.name, lookup);
  std::set<std::string> seen{fact.name, "network-online.target"};  // corosync needs that one on both nodes
  for (std::vector<units::UnitDescription> ahead{wrapper}; !ahead.empty() && seen.size() < units_read_max;) {
    std::vector<std::string> started = ahead.back().wants;
    started.insert(started.end(), ahead.back().holds.begin(), ahead.back().holds.end());
    ahead.pop_back();
    for (const std::string& name : started) {
      const auto unit = seen.insert(name).second ? lookup(name) : std::nullopt;
      // A unit that starts at boot is meant to run on both nodes.
      if (!unit || unit->load_state != "loaded" || !starter_at_boot(*unit, without_wrapper).empty()) continue;
      if (name.ends_with(".target")) {
        ahead.push_back(*unit);
      } else if (!family.contains(name) && keeps_running(name, *unit)) {
        add_related(fact.strays, name);
      }
    }
  }
}

void add_activation(const units::UnitDescription& unit, const UnitLookup& lookup, UnitFact& fact) {
  for (const std::string& service : unit.triggers) {
    // The stop of a trigger waits for its service.
    if (const auto other = lookup(service))
      fact.stop_timeout_ms = std::max(fact.stop_timeout_ms, stop_timeout_of(*other));
  }
  if (is_gated(unit)) return;
  for (const std::string& trigger : unit.triggered_by) {
    const auto other = lookup(trigger);
    if (!other) continue;
    const bool outlives = (is_running(*other) || names_unit(unit.wants, trigger)) && !names_unit(unit.parts, trigger);
    if (outlives || other->file_state == "enabled") add_related(fact.activators, trigger);
  }
}

}  // namespace

std::optional<UnitFact> unit_fact(const std::string& name, const UnitLookup& lookup) {
  const auto unit = lookup(name);
  if (!unit) return std::nullopt;
  UnitFact fact;
  fact.name = name;
  // That of the package duet-pcs is a second name for duetd, also while masked. Whoever asks means the real Pacemaker.
  if (name == "pacemaker.service" && names_unit(unit->wanted_by, "duetd.service")) return fact;
  fact.installed = unit->load_state != "not-found";
  fact.active = is_running(*unit);
  fact.masked = unit->load_state == "masked";
  if (!fact.installed || fact.masked) return fact;
  if (unit->load_state != "loaded") fact.complaint = "systemd cannot load it (" + unit->load_state + ")";
  const auto cause = boot_cause(*unit, lookup);
  fact.enabled = cause.has_value();
  fact.boot_cause = cause.value_or("");
  fact.stop_timeout_ms = stop_timeout_of(*unit);
  fact.wrapper = is_wrapper(name, *unit);
  if (fact.wrapper) {
    add_members(*unit, lookup, fact);
    add_strays(*unit, lookup, fact);
  }
  add_activation(*unit, lookup, fact);
  return fact;
}

}  // namespace duet::admind

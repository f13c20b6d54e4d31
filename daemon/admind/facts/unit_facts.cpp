// SPDX-License-Identifier: Apache-2.0
// See unit_facts.hpp.
#include "daemon/admind/facts/unit_facts.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "platform/units/started_units.hpp"

namespace duet::admind {

namespace {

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
  const auto is_part = [&](const std::string& other) { return names_unit(unit.parts, other); };
  return is_init_script(unit) || std::all_of(unit.programs.begin(), unit.programs.end(), units::only_delegates) ||
         std::any_of(unit.wants.begin(), unit.wants.end(), is_part);
}

void add_members(const units::UnitDescription& unit, const UnitLookup& lookup, UnitFact& fact) {
  for (const std::string& part : unit.parts) add_related(fact.members, part);
  for (const std::string& member : fact.members) {
    if (const auto other = lookup(member))
      fact.stop_timeout_ms = std::max(fact.stop_timeout_ms, stop_timeout_of(*other));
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
    for (const std::string& stray : units::strays_of(name, *unit, lookup)) add_related(fact.strays, stray);
  }
  add_activation(*unit, lookup, fact);
  return fact;
}

}  // namespace duet::admind

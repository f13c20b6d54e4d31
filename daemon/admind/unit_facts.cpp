// SPDX-License-Identifier: Apache-2.0
// See unit_facts.hpp.
#include "daemon/admind/unit_facts.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

namespace duet::admind {

namespace {

constexpr std::size_t neighbours_max = 32;  // each costs a question to systemd

/// The targets of bootup(7).
bool is_boot_target(std::string_view unit) {
  constexpr std::array<std::string_view, 11> targets{
      "default.target",   "graphical.target", "multi-user.target", "basic.target",  "sysinit.target", "local-fs.target",
      "remote-fs.target", "swap.target",      "sockets.target",    "timers.target", "paths.target"};
  return std::find(targets.begin(), targets.end(), unit) != targets.end();
}

bool is_reached_at_boot(const std::string& name, const UnitLookup& lookup, std::set<std::string>& seen) {
  if (is_boot_target(name)) return true;
  if (seen.size() >= neighbours_max || !seen.insert(name).second) return false;
  const auto unit = lookup(name);
  return unit && std::any_of(unit->wanted_by.begin(), unit->wanted_by.end(),
                             [&](const std::string& other) { return is_reached_at_boot(other, lookup, seen); });
}

/// The unit through which a boot starts this one; empty if there is none.
std::string starter_at_boot(const units::UnitDescription& unit, const UnitLookup& lookup) {
  std::set<std::string> seen;
  for (const std::string& other : unit.wanted_by) {
    if (is_reached_at_boot(other, lookup, seen)) return other;
  }
  return {};
}

bool is_init_script(const units::UnitDescription& unit) {
  return unit.source_path.starts_with("/etc/init.d/");
}

void add_boot(const units::UnitDescription& unit, const UnitLookup& lookup, UnitFact& fact) {
  fact.enabled = unit.file_state == "enabled";
  const std::string starter = fact.enabled ? std::string{} : starter_at_boot(unit, lookup);
  if (starter.empty()) return;
  fact.enabled = true;
  if (is_init_script(unit) && is_boot_target(starter)) return;  // systemctl disables those, too
  fact.boot_cause = is_boot_target(starter) && !unit.source_path.empty() ? unit.source_path : starter;
}

}  // namespace

std::optional<UnitFact> unit_fact(const std::string& name, const UnitLookup& lookup) {
  const auto unit = lookup(name);
  if (!unit) return std::nullopt;
  UnitFact fact;
  fact.name = name;
  fact.installed = unit->load_state != "not-found";
  fact.active = unit->active_state != "inactive" && unit->active_state != "failed";
  fact.masked = unit->load_state == "masked";
  if (!fact.installed || fact.masked) return fact;
  if (unit->load_state != "loaded") fact.complaint = "systemd cannot load it (" + unit->load_state + ")";
  add_boot(*unit, lookup, fact);
  return fact;
}

}  // namespace duet::admind

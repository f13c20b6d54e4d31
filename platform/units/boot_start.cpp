// SPDX-License-Identifier: Apache-2.0
// See boot_start.hpp.
#include "platform/units/boot_start.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

namespace duet::units {

namespace {

constexpr std::size_t units_followed_max = 32;

/// The targets of bootup(7).
bool is_boot_target(std::string_view unit) {
  constexpr std::array<std::string_view, 11> targets{
      "default.target",   "graphical.target", "multi-user.target", "basic.target",  "sysinit.target", "local-fs.target",
      "remote-fs.target", "swap.target",      "sockets.target",    "timers.target", "paths.target"};
  return std::ranges::contains(targets, unit);
}

bool is_reached_at_boot(const std::string& name, const UnitLookup& lookup, std::set<std::string>& seen) {
  if (is_boot_target(name)) return true;
  if (seen.size() >= units_followed_max || !seen.insert(name).second) return false;
  const auto unit = lookup(name);
  return unit && std::any_of(unit->wanted_by.begin(), unit->wanted_by.end(),
                             [&](const std::string& other) { return is_reached_at_boot(other, lookup, seen); });
}

}  // namespace

bool starts_at_boot(const std::string& unit, const UnitLookup& lookup) {
  std::set<std::string> seen;
  return unit.ends_with(".device") || is_reached_at_boot(unit, lookup, seen);
}

bool is_gated(const UnitDescription& unit) {
  return !gate_pattern(unit.conditions).empty();
}

std::string starter_at_boot(const UnitDescription& unit, const UnitLookup& lookup) {
  std::set<std::string> seen;
  for (const std::string& other : unit.wanted_by) {
    if (is_reached_at_boot(other, lookup, seen)) return other;
  }
  return {};
}

std::optional<std::string> boot_cause(const UnitDescription& unit, const UnitLookup& lookup) {
  // `mount -a` and the initial RAM disk go by fstab without asking systemd.
  if (is_gated(unit) && unit.source_path != "/etc/fstab") return std::nullopt;
  const bool is_enabled = unit.file_state == "enabled";
  // systemd also calls a unit enabled of which only an alias is installed, and that starts nothing.
  if (is_enabled && unit.names.size() <= 1) return "";
  const std::string starter = starter_at_boot(unit, lookup);
  if (starter.empty()) return std::nullopt;
  if ((is_enabled || is_init_script(unit)) && is_boot_target(starter))
    return "";  // systemctl can disable init scripts too
  return is_boot_target(starter) && !unit.source_path.empty() ? unit.source_path : starter;
}

bool is_init_script(const UnitDescription& unit) {
  return unit.source_path.starts_with("/etc/init.d/");
}

}  // namespace duet::units

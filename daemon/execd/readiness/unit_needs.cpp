// SPDX-License-Identifier: Apache-2.0
// See unit_needs.hpp.
#include "daemon/execd/readiness/unit_needs.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>

#include "core/base/format.hpp"

namespace duet::execd {

namespace {

bool lacks_path(const UnitSurroundings& around, const std::string& path) {
  return is_missing(path, around.later, around.root_directory);
}

/// Whether the user or group is known not to exist. A numeric id or a failed lookup does not count.
template <class Entry>
bool lacks_account(const std::string& name, int (*look_up)(const char*, Entry*, char*, std::size_t, Entry**)) {
  Entry entry{};
  Entry* found = nullptr;
  std::array<char, 4096> texts{};
  return name.find_first_not_of("0123456789") != std::string::npos &&
         look_up(name.c_str(), &entry, texts.data(), texts.size(), &found) == 0 && found == nullptr;
}

std::string unusable_unit(std::string_view verb, const std::vector<std::string>& names,
                          const UnitSurroundings& around) {
  for (const std::string& name : names) {
    const auto other = around.unit(name);
    if (!other || other->load_state == "loaded") continue;
    if (other->load_state == "masked") return formatted("it {} {}, which is masked", verb, name);
    if (other->load_state != "not-found") return formatted("it {} {}, which systemd cannot load", verb, name);
    if (!around.has_storage_elsewhere && !around.follows_provider)
      return formatted("it {} {}, which is not installed", verb, name);
  }
  return {};
}

std::string unmet_need_of_process(const units::UnitDescription& unit, const UnitSurroundings& around) {
  if (!unit.has_dynamic_user) {
    if (lacks_account(unit.user, getpwnam_r)) return formatted("its user {} does not exist", unit.user);
    if (lacks_account(unit.group, getgrnam_r)) return formatted("its group {} does not exist", unit.group);
  }
  if (unit.programs.empty() || !unit.root_directory.empty() || !unit.root_image.empty()) return {};
  const std::string& program = unit.programs.front();
  if (!std::ranges::contains(unit.optional_programs, program) &&
      (program.starts_with("/usr/") || (program.starts_with("/opt/") && !starts_helpers(unit, around.unit)))) {
    if (lacks_path(around, program)) return program + " is not installed";
    if (!around.later.contain(program) && access((around.root_directory + program).c_str(), X_OK) != 0)
      return program + " is not executable";
  }
  const std::string& directory = unit.working_directory;
  if (directory.starts_with('/') && lacks_path(around, directory) && !starts_helpers(unit, around.unit))
    return formatted("its WorkingDirectory {} does not exist", directory);
  return {};
}

/// Only software and configuration are judged: the units that start with this one may make or remove other paths.
bool is_unmet(const units::UnitCondition& condition, const UnitSurroundings& around) {
  const std::string& path = condition.value;
  if (!path.starts_with("/etc/") && !path.starts_with("/usr/") && !path.starts_with("/opt/")) return false;
  if (!condition.is_negated) return !condition.name.ends_with("Glob") && lacks_path(around, path);
  return condition.name.ends_with("PathExists") && !around.later.contain(path) && !lacks_path(around, path);
}

std::string unmet_need_of_files(const units::UnitDescription& unit, const UnitSurroundings& around) {
  for (const std::string& file : unit.environment_files) {
    if (file.starts_with("/etc/") && !file.contains('*') && lacks_path(around, file))
      return formatted("its EnvironmentFile {} does not exist", file);
  }
  for (const units::UnitCondition& condition : unit.conditions) {
    if (is_unmet(condition, around))
      return formatted("its {}={}{} is not met", condition.name, condition.is_negated ? "!" : "", condition.value);
  }
  return {};
}

}  // namespace

bool starts_helpers(const units::UnitDescription& unit, const units::UnitLookup& lookup) {
  std::set<std::string> seen;
  for (std::vector<units::UnitDescription> ahead{unit}; !ahead.empty();) {
    const units::UnitDescription next = std::move(ahead.back());
    ahead.pop_back();
    for (const auto* const names : {&next.wants, &next.required, &next.holds}) {
      for (const std::string& name : *names) {
        const bool is_target = name.ends_with(".target");
        const bool may_prepare = is_target || name.ends_with(".mount") || name.ends_with(".service");
        const auto other = may_prepare && seen.insert(name).second ? lookup(name) : std::nullopt;
        if (!other || other->load_state != "loaded" || other->active_state == "active") continue;
        if (!is_target) return true;
        ahead.push_back(*other);
      }
    }
  }
  return false;
}

std::vector<std::string> indispensable_programs(const units::UnitDescription& unit, const units::UnitLookup& lookup) {
  if (!unit.root_directory.empty() || !unit.root_image.empty() || !unit.binds.empty() || !unit.search_path.empty())
    return {};
  std::vector<std::string> programs;
  bool is_first = !starts_helpers(unit, lookup);
  for (const auto* const step : {&unit.preparations, &unit.programs}) {
    for (const std::string& program : *step) {
      const bool is_software = !program.starts_with('/') || program.starts_with("/usr/") ||
                               program.starts_with("/bin/") || program.starts_with("/sbin/");
      if ((is_first || is_software) && !std::ranges::contains(unit.optional_programs, program))
        programs.push_back(program);
      is_first = false;
    }
  }
  return programs;
}

std::string unmet_need(const std::string& name, const units::UnitDescription& unit, const UnitSurroundings& around) {
  if (std::string fault = unusable_unit("requires", unit.required, around); !fault.empty()) return fault;
  if (std::string fault = unusable_unit("activates", unit.triggers, around); !fault.empty()) return fault;
  if (around.follows_provider) return {};
  // The probe has found the unit, but it may have been removed since.
  if (unit.load_state == "not-found") return around.has_storage_elsewhere ? "" : name + " is not installed";
  if (std::string fault = unmet_need_of_process(unit, around); !fault.empty()) return fault;
  std::string fault = unmet_need_of_files(unit, around);
  return fault.empty() || starts_helpers(unit, around.unit) ? "" : fault;
}

}  // namespace duet::execd

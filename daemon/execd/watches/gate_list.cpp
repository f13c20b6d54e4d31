// SPDX-License-Identifier: Apache-2.0
// See gate_list.hpp.
#include "daemon/execd/watches/gate_list.hpp"

#include <set>
#include <vector>

#include "daemon/execd/runs/unit_family.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/gate_marks.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr const char* gate_list_heading =
    "# Written by duet-execd(8): the units that systemd starts only where Duet runs them. Do not edit.\n";

bool is_trigger_unit(const std::string& unit) {
  return unit.ends_with(".socket") || unit.ends_with(".path") || unit.ends_with(".timer") ||
         unit.ends_with(".automount");
}

/// The units that start with this one and stop with it. What a trigger starts counts too, unless another trigger does.
std::set<std::string> parts_of(const std::string& unit, const units::UnitLookup& lookup) {
  std::set<std::string> parts;
  std::set<std::string> started;
  std::set<std::string> stopped;
  for (std::vector<std::string> ahead{unit}; !ahead.empty();) {
    const auto next = lookup(ahead.back());
    ahead.pop_back();
    if (!next) continue;
    for (const auto* const names : {&next->wants, &next->holds}) started.insert_range(*names);
    for (const auto* const names : {&next->parts, &next->required_by, &next->requisite_of})
      stopped.insert_range(*names);
    for (const std::string& name : next->triggers) {
      const auto triggered = lookup(name);
      if (!triggered || triggered->triggered_by.size() > 1) continue;
      started.insert(name);
      stopped.insert(name);
    }
    for (const std::string& name : started) {
      if (name == unit || !stopped.contains(name) || !can_stop_with_resource(name)) continue;
      if (name.ends_with(".target") && units::starts_at_boot(name, lookup)) continue;  // it is the machine's
      if (parts.insert(name).second) ahead.push_back(name);
    }
  }
  return parts;
}

/// The part may also belong to a clone. That has no gate, but it has a mark where Duet runs it.
std::string marks_of_ungated_users(const std::string& part, const UnitOwners& owners, const units::UnitLookup& lookup) {
  const auto described = lookup(part);
  if (!described) return {};
  std::set<std::string> users{std::from_range, described->wanted_by};
  users.insert_range(described->parts);  // those with BindsTo=
  std::string marks;
  for (const std::string& user : users) {
    if (!owners.contains(user) && parts_of(user, lookup).contains(part)) marks += ' ' + GateMarks::name_of(user);
  }
  return marks;
}

}  // namespace

std::string gate_list(const UnitOwners& owners, const units::UnitLookup& lookup) {
  std::map<std::string, std::string> lines;
  const auto add = [&lines](const std::string& unit, const ObjectId& resource) -> std::string& {
    // A part has its own mark too, because it may become a resource before systemd has read a new list.
    return lines.try_emplace(unit, unit + ' ' + resource + ' ' + GateMarks::name_of(unit)).first->second;
  };
  for (const auto& [unit, resource] : owners) {
    add(unit, resource);
    for (const std::string& part : parts_of(unit, lookup)) {
      const auto own = owners.find(part);
      // Duet starts a part that is a resource too. But a socket would fail if it could not start its service.
      if (own != owners.end() && !is_trigger_unit(unit)) continue;
      std::string& line = add(part, own != owners.end() ? own->second : resource);
      line += ' ' + GateMarks::name_of(unit);
      if (own == owners.end()) line += marks_of_ungated_users(part, owners, lookup);
    }
  }
  std::string list = lines.empty() ? "" : gate_list_heading;
  for (const auto& [unit, line] : lines) list += line + '\n';
  return list;
}

Result<bool> store_gate_list(const std::string& etc_directory, const std::string& list) {
  if (read_file(etc_directory + "/duet/gate").value_or("") == list) return false;
  const auto directory = DUET_TRY(DurableDirectory::make(etc_directory, "duet", 0755));
  return (list.empty() ? directory.remove("gate") : directory.write("gate", list, 0644)).transform([] { return true; });
}

}  // namespace duet::execd

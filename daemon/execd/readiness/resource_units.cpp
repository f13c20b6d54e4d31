// SPDX-License-Identifier: Apache-2.0
// See resource_units.hpp.
#include "daemon/execd/readiness/resource_units.hpp"

#include <filesystem>

#include "core/agentapi/agent_name.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/message/gated_units.hpp"
#include "core/model/config/known_agents.hpp"
#include "platform/units/started_units.hpp"

namespace duet::execd {

namespace {

std::string mount_point_key(const std::string& directory) {
  return std::filesystem::path{directory + '/'}.lexically_normal();
}

/// Each unit with PrivateTmp= wants tmp.mount, which holds nothing that the nodes share.
bool would_mount(const std::string& name, const units::UnitDescription& unit) {
  const bool is_mount = name.ends_with(".mount") || name.ends_with(".automount") || name.ends_with(".swap");
  return is_mount && unit.active_state != "active" && (name != "tmp.mount" || unit.mounted_device != "tmpfs");
}

}  // namespace

std::string unit_name_of(const ReadinessSubject& subject) {
  if (subject.agent.standard == "lsb") return script_unit_name(subject.agent.type);
  return subject.agent.may_be_unit() ? full_unit_name(subject.agent.type) : "";
}

ResourceUnits::ResourceUnits(const std::vector<ReadinessSubject>& subjects, units::UnitLookup lookup)
    : lookup_{std::move(lookup)} {
  for (const ReadinessSubject& subject : subjects) {
    if (const std::string name = unit_name_of(subject); !name.empty()) owners_[name] = &subject;
    for (const std::string& name : packaged_units(subject.agent, subject.parameters)) owners_.emplace(name, &subject);
    if (agent_kind(subject.agent) == AgentKind::file_system && subject.parameters.contains("directory"))
      owners_.emplace(mount_point_key(subject.parameter("directory")), &subject);
  }
}

const std::optional<units::UnitDescription>& ResourceUnits::describe(const std::string& unit) {
  const auto known = described_.find(unit);
  return known != described_.end() ? known->second : described_.emplace(unit, lookup_(unit)).first->second;
}

units::UnitLookup ResourceUnits::lookup() {
  return [this](const std::string& unit) { return describe(unit); };
}

const units::UnitDescription* ResourceUnits::unit_of(const ReadinessSubject& subject) {
  const std::string name = unit_name_of(subject);
  if (name.empty()) return nullptr;
  const auto& unit = describe(name);
  return unit ? &*unit : nullptr;
}

std::optional<Mount> ResourceUnits::mount_of(const ReadinessSubject& subject) {
  if (agent_kind(subject.agent) == AgentKind::file_system) {
    return Mount{subject.parameter("device"), subject.parameter("directory"),
                 are_bind_options(subject.parameter("options"))};
  }
  const units::UnitDescription* unit = unit_of(subject);
  if (unit == nullptr || unit->mount_point.empty()) return std::nullopt;
  return Mount{unit->mounted_device, unit->mount_point, are_bind_options(unit->mount_options)};
}

const ReadinessSubject* ResourceUnits::owner_of(const std::string& name, const units::UnitDescription& unit) const {
  std::vector<std::string> keys{name};
  keys.append_range(unit.names);
  if (!unit.mount_point.empty()) keys.push_back(mount_point_key(unit.mount_point));
  for (const std::string& key : keys) {
    if (const auto owner = owners_.find(key); owner != owners_.end()) return owner->second;
  }
  return nullptr;
}

std::vector<std::string> ResourceUnits::leftovers_of(const ReadinessSubject& subject) {
  const units::UnitDescription* unit = subject.agent.may_be_unit() ? unit_of(subject) : nullptr;
  if (unit == nullptr || !units::only_wraps(unit_name_of(subject), *unit)) return {};
  std::vector<std::string> left = units::strays_of(unit_name_of(subject), *unit, lookup());
  std::erase_if(left, [this](const std::string& name) {
    return owner_of(name, describe(name).value_or(units::UnitDescription{})) != nullptr;
  });
  return left;
}

std::optional<ResourceFault> ResourceUnits::tie_of(const ReadinessSubject& subject, bool doubts_count) {
  const auto service = subject.settings.find(stateless_service_setting);
  if (service == subject.settings.end() || !subject.agent.may_be_unit()) return std::nullopt;
  ResourceFault tie{subject.resource, ResourceFault::Kind::tie};
  // Another resource counts even while it is active, because the cluster may stop it at any time.
  const auto is_foreign = [&](const std::string& name, const units::UnitDescription& unit) {
    const ReadinessSubject* owner = owner_of(name, unit);
    if (owner == nullptr || owner->may_start_at_boot()) return would_mount(name, unit);
    const auto its_service = owner->settings.find(stateless_service_setting);
    if (its_service != owner->settings.end() && its_service->second == service->second) return false;
    tie.other = owner->resource;
    return true;
  };
  const units::Reached reached = units::find_started_with(unit_name_of(subject), lookup(), is_foreign);
  if (reached.unit.empty() && (reached.is_complete || !doubts_count)) return std::nullopt;
  tie.text = reached.unit.empty() ? "it is not known which units systemd would start with it"
             : tie.other.empty()
                 ? formatted("systemd would also start {}", reached.unit)
                 : formatted("systemd would also start {}, which is the resource {}", reached.unit, tie.other);
  tie.text = escape_line(tie.text, ServiceNote::text_length - 3);  // "..." may follow
  return tie;
}

}  // namespace duet::execd

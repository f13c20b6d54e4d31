// SPDX-License-Identifier: Apache-2.0
// See readiness.hpp.
#include "core/model/state/readiness.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/options/tickle.hpp"

namespace duet {

namespace {

/// Other parameters can hold secrets, or be too long for one request.
constexpr auto examined_parameters = std::to_array<std::string_view>(
    {"binary",       "binfile",    "binpath", "conffile",  "config",         "config_dir",
     "config_file",  "configfile", "device",  "directory", "envfiles",       "extraconf",
     "fstype",       "httpd",      "ip",      "ipv6addr",  "link",           "lvname",
     "named_config", "nic",        "options", "pgdata",    "vg_access_mode", "vgname"});
constexpr std::size_t examined_value_length = 255;

/// Whether the resource may provide a device or a network interface. Addresses, file systems and the common servers do
/// not; any other resource might.
bool may_provide(const Primitive& primitive) {
  const AgentKind kind = agent_kind(primitive.agent);
  return kind == AgentKind::other || kind == AgentKind::route || kind == AgentKind::volume_group;
}

/// The primitives that start, by any chain of groups and orders, after one that may provide a device or an interface.
std::set<ObjectId> followers_of_providers(const ClusterConfig& config) {
  std::vector<ObjectId> providers;
  for (const Primitive& primitive : config.primitives) {
    if (may_provide(primitive)) providers.push_back(primitive.id);
  }
  return starting_after(config, std::move(providers));
}

/// The nearest earlier member of the group that may provide a device or an interface; empty if there is none.
ObjectId provider_in_group(const ClusterConfig& config, const ObjectId& id) {
  const auto* group = config.group_of(id);
  if (group == nullptr || !is_ordered(*group)) return {};
  for (auto member = std::ranges::find(group->members, id); member != group->members.begin();) {
    const Primitive* earlier = config.primitive(*--member);
    if (earlier != nullptr && may_provide(*earlier)) return earlier->id;
  }
  return {};
}

void mark_stateless_units(const ClusterConfig& config, std::vector<ReadinessSubject>& subjects) {
  for (const StatelessService& service : stateless_services(config)) {
    for (ReadinessSubject& subject : subjects) {
      if (std::ranges::binary_search(service.members, subject.resource))
        subject.settings[stateless_service_setting] = service.members.front();
    }
  }
  const std::vector<ObjectId> clones = stateless_clones(config);
  for (ReadinessSubject& subject : subjects) {
    if (std::ranges::contains(clones, subject.resource)) subject.settings[stateless_service_setting] = subject.resource;
  }
}

/// The value of later_storage_setting. What does not fit is left out.
std::string later_storage(const ClusterConfig& config, const ObjectId& id) {
  std::string names;
  for (const ObjectId& later : stopping_before(config, id)) {
    const Primitive* primitive = config.primitive(later);
    if (primitive == nullptr || later == id || !handles_storage(primitive->agent)) continue;
    if (names.size() + later.size() < examined_value_length) names += later + ',';
  }
  return names;
}

/// The scripts of a group count for its first member.
void add_needed_scripts(const ClusterConfig& config, const Primitive& primitive, ReadinessSubject& subject) {
  std::vector<std::string> needed = needed_scripts(primitive.meta);
  const Group* group = config.group_of(primitive.id);
  if (group != nullptr && group->members.front() == primitive.id) needed.append_range(needed_scripts(group->meta));
  for (const std::string& line : needed) subject.settings[std::string{needed_script_prefix} + line] = "";
}

bool host_covers(std::string_view wide, std::string_view host) {
  return wide == host || wide == "*" || wide == (host.starts_with('[') ? "[::]" : "0.0.0.0");
}

}  // namespace

ReadinessSubject configured_subject(const ClusterConfig& config, const Primitive& primitive) {
  ReadinessSubject subject{primitive.id, primitive.agent};
  for (const auto& [name, value] : primitive.parameters) {
    if (std::ranges::contains(examined_parameters, name) && !value.empty() && value.size() <= examined_value_length)
      subject.parameters.emplace(name, value);
  }
  for (const char* name : {readiness_name, ready_test_name, ready_files_name, check_carrier_name, tickle_name}) {
    if (const auto set = primitive.meta.find(name); set != primitive.meta.end()) subject.settings.insert(*set);
  }
  const auto clone = clone_options(config, primitive.id);
  subject.on_both = clone && clone->max > 1 && !clone->promotable;
  return subject;
}

std::string ReadinessSubject::parameter(const char* name) const {
  const auto found = parameters.find(name);
  return found == parameters.end() ? "" : found->second;
}

bool ReadinessSubject::uses_dlm() const {
  return is_dlm_agent(agent) || has_lockspace(agent, parameters);
}

std::vector<std::string> listed_names(std::string_view value) {
  std::vector<std::string> names;
  while (!value.empty()) {
    const std::string_view name = value.substr(0, value.find_first_of(", "));
    if (!name.empty()) names.emplace_back(name);
    value.remove_prefix(std::min(value.size(), name.size() + 1));
  }
  return names;
}

bool names_file(const Attributes& meta, std::string_view name) {
  const auto files = meta.find(ready_files_name);
  return files != meta.end() && std::ranges::contains(listed_names(files->second), name);
}

bool is_list_name(std::string_view name) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  return !name.empty() && name.size() <= Readiness::name_length &&
         name.find_first_not_of(allowed) == std::string_view::npos;
}

std::vector<ReadinessSubject> survey_subjects(const ClusterConfig& config, std::span<const ObjectId> wanted) {
  const bool has_storage = std::ranges::any_of(config.primitives, handles_storage, &Primitive::agent);
  std::vector<ReadinessSubject> subjects;
  for (const Primitive& primitive : config.primitives) {
    const bool is_wanted = std::ranges::contains(wanted, primitive.id);
    if (!is_wanted && primitive.agent.standard == "ocf" && !is_storage(agent_kind(primitive.agent)) &&
        packaged_units(primitive.agent, primitive.parameters).empty())
      continue;
    ReadinessSubject& subject = subjects.emplace_back(configured_subject(config, primitive));
    if (std::string later = is_wanted && has_storage ? later_storage(config, primitive.id) : ""; !later.empty())
      subject.settings[later_storage_setting] = std::move(later);
  }
  mark_stateless_units(config, subjects);
  return subjects;
}

std::vector<ReadinessSubject> readiness_subjects(const ClusterConfig& config, const ClusterState& state, NodeId node) {
  const std::set<ObjectId> followers = followers_of_providers(config);
  const ClusterOptions cluster = cluster_options(config);
  std::vector<ReadinessSubject> subjects;
  for (const Primitive& primitive : config.primitives) {
    if (resource_options(config, cluster, primitive, config.group_of(primitive.id)).stopped) continue;
    ReadinessSubject& subject = subjects.emplace_back(configured_subject(config, primitive));
    add_needed_scripts(config, primitive, subject);
    const ResourceOnNode* on = state.find(primitive.id, node);
    subject.active = on != nullptr && on->may_run;
    // For the trial of a roll-out, which needs the check also while nothing monitors the resource.
    if (primitive.meta.contains(ready_files_name) || agent_kind(primitive.agent) == AgentKind::web_server ||
        (primitive.agent.may_be_unit() && has_check(primitive.meta))) {
      subject.settings.merge(
          check_settings_in_role(config, primitive, on != nullptr && on->promotion != Promotion::none));
      if (is_left_alone(config, cluster, primitive.id, node)) subject.settings["is-managed"] = "false";
    }
    subject.follows = followers.contains(primitive.id);
    if (const ObjectId provider = subject.follows ? provider_in_group(config, primitive.id) : ""; !provider.empty())
      subject.settings["starts-after"] = provider;  // only for the words of a verdict
    for (const auto& [id, other] : state.nodes) {
      const ResourceOnNode* there = id == node ? nullptr : state.find(primitive.id, id);
      if (there != nullptr) subject.runs_on_peer = there->activity == Activity::running;
      if (id == node || !other.fitness.readiness || subject.active) continue;
      for (const ServiceNote& listener : other.fitness.readiness->listeners) {
        if (listener.resource == primitive.id) subject.listeners.push_back(listener.text);
      }
    }
  }
  mark_stateless_units(config, subjects);
  return subjects;
}

bool endpoints_collide(std::string_view one, std::string_view other) {
  const std::size_t end = one.rfind(':');
  const std::size_t other_end = other.rfind(':');
  if (end == std::string_view::npos || other_end == std::string_view::npos) return false;
  const std::string_view host = one.substr(0, end);
  const std::string_view other_host = other.substr(0, other_end);
  return one.substr(end) == other.substr(other_end) && (host_covers(host, other_host) || host_covers(other_host, host));
}

std::vector<RolledOutFile> owed_files(const NodeState& node) {
  std::vector<RolledOutFile> files;
  if (!node.fitness.readiness) return files;
  for (const RolledOutFile& file : node.fitness.readiness->rolled_out) {
    if (file.lag != Lag::none) files.push_back(file);
  }
  return files;
}

std::vector<FileDigest> differing_files(const Readiness& one, const Readiness& other) {
  const auto compared = [](const Readiness& report) {
    std::vector<FileDigest> files = report.files;
    for (const RolledOutFile& file : report.rolled_out) {
      if (!file.digest.empty()) files.push_back({file.resource, file.name, file.digest});
    }
    return files;
  };
  std::vector<FileDigest> differing = compared(one);
  std::erase_if(differing, [theirs = compared(other)](const FileDigest& file) {
    return std::ranges::none_of(theirs, [&](const FileDigest& there) {
      return there.resource == file.resource && there.name == file.name && there.digest != file.digest;
    });
  });
  return differing;
}

std::string verdict_text(const ServiceNote& test) {
  return formatted("the configuration of {} {}", test.resource,
                   test.text.empty() ? "has passed its test" : "is not tested, because " + test.text);
}

std::string tie_text(std::string_view tie) {
  return formatted("its takeover waits for the fencing: {}", tie);
}

std::string unready_text(std::string_view node, const ServiceNote& fault) {
  return formatted("{} is not ready for {}: {}", node, fault.resource, fault.fullest_text());
}

}  // namespace duet

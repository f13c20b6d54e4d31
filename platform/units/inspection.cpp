// SPDX-License-Identifier: Apache-2.0
// See inspection.hpp.
#include "platform/units/inspection.hpp"

#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <memory>

#include "platform/units/blocking_bus.hpp"
#include "platform/units/bus_values.hpp"

namespace duet::units {

namespace {

constexpr std::uint64_t inspection_timeout = 2'000'000;  // microseconds

int read_arguments(sd_bus_message* message, std::vector<std::string>& out) {
  int rc = sd_bus_message_enter_container(message, 'a', "s");
  const char* word = nullptr;
  for (bool is_name = true; rc >= 0 && (rc = sd_bus_message_read(message, "s", &word)) > 0; is_name = false) {
    if (!is_name) out.emplace_back(word);
  }
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

int read_environment_files(sd_bus_message* message, std::vector<std::string>& out) {
  int rc = sd_bus_message_enter_container(message, 'v', "a(sb)");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "(sb)");
  const char* path = nullptr;
  int is_optional = 0;
  while (rc >= 0 && (rc = sd_bus_message_read(message, "(sb)", &path, &is_optional)) > 0)
    out.push_back(std::string{is_optional != 0 ? "-" : ""} + path);
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

int read_directories(sd_bus_message* message, const std::string& parent, std::vector<std::string>& out) {
  std::vector<std::string> names;
  const int rc = read_names(message, names);
  for (const std::string& name : names) out.push_back(parent + name);
  return rc;
}

int read_programs(sd_bus_message* message, std::vector<std::string>& out, std::vector<std::string>& arguments,
                  std::vector<std::string>& optional) {
  int rc = sd_bus_message_enter_container(message, 'v', "a(sasbttttuii)");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "(sasbttttuii)");
  while (rc >= 0 && (rc = sd_bus_message_enter_container(message, 'r', "sasbttttuii")) > 0) {
    const char* program = nullptr;
    rc = sd_bus_message_read(message, "s", &program);
    if (rc > 0) out.emplace_back(program);
    if (rc >= 0) rc = out.size() == 1 ? read_arguments(message, arguments) : sd_bus_message_skip(message, "as");
    int may_fail = 0;
    if (rc >= 0) rc = sd_bus_message_read(message, "b", &may_fail);
    if (may_fail != 0) optional.push_back(out.back());
    if (rc >= 0) rc = sd_bus_message_skip(message, "ttttuii");
    if (rc >= 0) rc = sd_bus_message_exit_container(message);
  }
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

int read_binds(sd_bus_message* message, std::vector<std::pair<std::string, std::string>>& out) {
  int rc = sd_bus_message_enter_container(message, 'v', "a(ssbt)");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "(ssbt)");
  const char* from = nullptr;
  const char* to = nullptr;
  while (rc >= 0 && (rc = sd_bus_message_read(message, "(ssbt)", &from, &to, nullptr, nullptr)) > 0)
    out.emplace_back(from, to);
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

int read_credentials(sd_bus_message* message, bool& has_any) {
  int rc = sd_bus_message_enter_container(message, 'v', "a(ss)");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "(ss)");
  while (rc >= 0 && (rc = sd_bus_message_read(message, "(ss)", nullptr, nullptr)) > 0) has_any = true;
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

int read_description(sd_bus_message* message, std::string_view name, UnitDescription& into) {
  if (name == "LoadState") return read_text(message, into.load_state);
  if (name == "ActiveState") return read_text(message, into.active_state);
  if (name == "UnitFileState") return read_text(message, into.file_state);
  if (name == "SourcePath") return read_text(message, into.source_path);
  if (name == "Names") return read_names(message, into.names);
  if (name == "Type") return read_text(message, into.type);
  if (name == "WantedBy") return read_names(message, into.wanted_by);
  if (name == "RequiredBy") return read_names(message, into.required_by);
  if (name == "RequisiteOf") return read_names(message, into.requisite_of);
  if (name == "Upholds" || name == "BindsTo") return read_names(message, into.holds);
  if (name == "Wants") return read_names(message, into.wants);
  if (names_parts(name)) return read_names(message, into.parts);
  if (name == "Triggers") return read_names(message, into.triggers);
  if (name == "TriggeredBy") return read_names(message, into.triggered_by);
  if (name == "ExecStart") return read_programs(message, into.programs, into.arguments, into.optional_programs);
  if (name == "Environment") return read_names(message, into.environment);
  if (name == "EnvironmentFiles") return read_environment_files(message, into.environment_files);
  if (name == "Requires") return read_names(message, into.required);
  if (name == "Conditions" || name == "Asserts") return read_conditions(message, into.conditions);
  if (name == "ConfigurationDirectory") return read_directories(message, "/etc/", into.own_directories);
  if (name == "CacheDirectory") return read_directories(message, "/var/cache/", into.own_directories);
  if (name == "LogsDirectory") return read_directories(message, "/var/log/", into.own_directories);
  if (name == "StateDirectory") return read_directories(message, "/var/lib/", into.own_directories);
  if (name == "RuntimeDirectory") return read_directories(message, "/run/", into.own_directories);
  if (std::vector<std::string> unused; name == "ExecStartPre")
    return read_programs(message, into.preparations, unused, into.optional_programs);
  if (std::vector<std::string> unused; name == "ExecStop" || name == "ExecStopPost")
    return read_programs(message, into.stop_programs, unused, unused);
  if (name == "ExecSearchPath") return read_names(message, into.search_path);
  if (name == "OnFailure" || name == "OnSuccess") return read_names(message, into.successors);
  if (name == "BindPaths" || name == "BindReadOnlyPaths") return read_binds(message, into.binds);
  if (name == "LoadCredential" || name == "LoadCredentialEncrypted")
    return read_credentials(message, into.has_credentials);
  if (name == "NetworkNamespacePath") return read_text(message, into.network_namespace);
  if (name == "AmbientCapabilities") return sd_bus_message_read(message, "v", "t", &into.ambient_capabilities);
  if (name == "SupplementaryGroups") return read_names(message, into.further_groups);
  if (name == "User") return read_text(message, into.user);
  if (name == "Group") return read_text(message, into.group);
  if (name == "WorkingDirectory") return read_text(message, into.working_directory);
  if (name == "RootDirectory") return read_text(message, into.root_directory);
  if (name == "RootImage") return read_text(message, into.root_image);
  if (name == "ControlGroup") return read_text(message, into.cgroup);
  if (name == "Where") return read_text(message, into.mount_point);
  if (name == "Options") return read_text(message, into.mount_options);
  if (name == "What") return read_text(message, into.mounted_device);
  if (name == "TimeoutStartUSec") return sd_bus_message_read(message, "v", "t", &into.start_timeout_us);
  if (names_stop_timeout(name)) return sd_bus_message_read(message, "v", "t", &into.stop_timeout_us);
  if (name == "RemainAfterExit" || name == "DynamicUser" || name == "CanReload") {
    int value = 0;
    const int rc = sd_bus_message_read(message, "v", "b", &value);
    (name == "DynamicUser" ? into.has_dynamic_user
     : name == "CanReload" ? into.can_reload
                           : into.remains_after_exit) = value != 0;
    return rc;
  }
  return sd_bus_message_skip(message, "v");
}

}  // namespace

UnitInspector::~UnitInspector() {
  sd_bus_close_unref(bus_);
}

std::optional<UnitDescription> UnitInspector::describe(const std::string& unit) {
  if (bus_ == nullptr && !unreachable_) {
    bus_ = open_blocking_bus(inspection_timeout);
    unreachable_ = bus_ == nullptr;
  }
  char* encoded = nullptr;
  if (unreachable_ || sd_bus_path_encode("/org/freedesktop/systemd1/unit", unit.c_str(), &encoded) < 0) {
    return std::nullopt;
  }
  const std::unique_ptr<char, void (*)(void*)> path{encoded, std::free};
  sd_bus_message* reply = nullptr;
  // An empty interface name selects all interfaces: the generic one and that of the unit's type.
  const int rc = sd_bus_call_method(bus_, "org.freedesktop.systemd1", path.get(), "org.freedesktop.DBus.Properties",
                                    "GetAll", nullptr, &reply, "s", "");
  const std::unique_ptr<sd_bus_message, sd_bus_message* (*)(sd_bus_message*)> answer{reply, sd_bus_message_unref};
  unreachable_ = rc == -ETIMEDOUT;
  UnitDescription description;
  const auto take = [&description](sd_bus_message* message, std::string_view name) {
    return read_description(message, name, description);
  };
  if (rc < 0 || !read_dictionary(answer.get(), take)) return std::nullopt;
  description.wants.append_range(description.required);
  description.wanted_by.append_range(description.required_by);
  // The alias of a linked unit file is a unit of its own, but systemd calls the file enabled for it.
  if (description.file_state == "enabled" && description.wanted_by.empty()) description.file_state = "indirect";
  return description;
}

}  // namespace duet::units

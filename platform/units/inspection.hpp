// SPDX-License-Identifier: Apache-2.0
// UnitInspector: how systemd has understood a unit, whatever its origin: a file, a template or a generator. Needs no
// privileges. Every call blocks, so it is not for a main loop's thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

struct sd_bus;

namespace duet::units {

struct UnitCondition {
  std::string name;  ///< such as ConditionPathExists or AssertFileNotEmpty
  std::string value;
  bool is_negated = false;
};

struct UnitDescription {
  std::string load_state = "not-found";  ///< loaded, masked, bad-setting, ...
  std::string active_state = "inactive";
  std::string file_state = {};              ///< as `systemctl is-enabled`
  std::string source_path = {};             ///< what a generator made it from
  std::vector<std::string> wanted_by = {};  ///< units whose start starts it
  std::vector<std::string> wants = {};      ///< units that its start starts
  std::vector<std::string> parts = {};      ///< units that its stop stops
  std::vector<std::string> triggers = {};   ///< units that this socket, timer or path activates
  std::vector<std::string> triggered_by = {};
  std::vector<std::string> programs = {};  ///< of ExecStart=
  bool remains_after_exit = false;
  std::uint64_t stop_timeout_us = 0;          ///< 0: its kind has none; UINT64_MAX: infinity
  std::vector<std::string> arguments = {};    ///< of the first program, without its name; variables are not expanded
  std::vector<std::string> environment = {};  ///< NAME=VALUE
  std::vector<std::string> environment_files = {};  ///< one that may be missing begins with "-"
  std::vector<std::string> own_directories = {};    ///< that systemd makes at its start
  std::vector<std::string> required = {};           ///< Requires=
  std::string user = {};
  std::string cgroup = {};  ///< below the mount of cgroups; empty while it has no process
  std::string mount_point = {};
  std::string mounted_device = {};
  std::vector<UnitCondition> conditions = {};  ///< without the alternatives, which begin with "|"
  std::string group = {};
  bool has_dynamic_user = false;
  std::string working_directory = {};  ///< one that may be missing begins with "!"
  std::string root_directory = {};
  std::string root_image = {};
  std::uint64_t start_timeout_us = 0;  ///< of a service; UINT64_MAX: infinity
};

class UnitInspector {
 public:
  UnitInspector() = default;
  UnitInspector(const UnitInspector&) = delete;
  UnitInspector& operator=(const UnitInspector&) = delete;
  ~UnitInspector();

  /// Loads the unit if need be. Nothing if systemd does not answer within 2 s; it is not asked again then.
  [[nodiscard]] std::optional<UnitDescription> describe(const std::string& unit);

 private:
  sd_bus* bus_ = nullptr;
  bool unreachable_ = false;
};

}  // namespace duet::units

// SPDX-License-Identifier: Apache-2.0
// UnitInspector: reads a unit's properties from systemd, whether it comes from a file, template or generator. Needs no
// privileges. Every call blocks, so it is not for a main loop's thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/units/unit_condition.hpp"

struct sd_bus;

namespace duet::units {

struct UnitDescription {
  std::string load_state = "not-found";  ///< loaded, masked, bad-setting, ...
  std::string active_state = "inactive";
  std::string file_state = {};              ///< as `systemctl is-enabled`, but not enabled if nothing wants it
  std::string source_path = {};             ///< the file from which a generator created the unit
  std::vector<std::string> wanted_by = {};  ///< units that pull this unit in
  std::vector<std::string> wants = {};      ///< units that this unit pulls in
  std::vector<std::string> parts = {};      ///< units that stop when this unit stops
  std::vector<std::string> triggers = {};   ///< units that this socket, timer or path activates
  std::vector<std::string> triggered_by = {};
  std::vector<std::string> programs = {};  ///< the executables in ExecStart=
  bool remains_after_exit = false;
  std::uint64_t stop_timeout_us = 0;          ///< 0: this unit type has none; UINT64_MAX: infinity
  std::vector<std::string> arguments = {};    ///< of the first program, without its name; variables are not expanded
  std::vector<std::string> environment = {};  ///< NAME=VALUE
  std::vector<std::string> environment_files = {};  ///< an optional file has the prefix "-"
  std::vector<std::string> own_directories = {};    ///< directories that systemd creates when the unit starts
  std::vector<std::string> required = {};           ///< Requires=
  std::string user = {};
  std::string cgroup = {};  ///< relative to the cgroup mount point; empty while the unit has no process
  std::string mount_point = {};
  std::string mounted_device = {};
  std::vector<UnitCondition> conditions = {};  ///< excludes triggering conditions (prefix "|")
  std::string group = {};
  bool has_dynamic_user = false;
  std::string working_directory = {};  ///< has the prefix "!" if the directory may be missing
  std::string root_directory = {};
  std::string root_image = {};
  std::uint64_t start_timeout_us = 0;  ///< services only; UINT64_MAX: infinity
  bool can_reload = false;
  std::vector<std::string> preparations = {};  ///< the executables in ExecStartPre=
  std::vector<std::string> further_groups = {};
  std::uint64_t ambient_capabilities = 0;
  std::string network_namespace = {};
  std::vector<std::pair<std::string, std::string>> binds = {};  ///< source and destination of Bind[ReadOnly]Paths=
  bool has_credentials = false;
  std::vector<std::string> names = {};  ///< its own name and its aliases
  std::string type = {};                ///< Type=
  std::vector<std::string> required_by = {};
  std::vector<std::string> requisite_of = {};
  std::vector<std::string> holds = {};              ///< Upholds= and BindsTo=, which start units as Wants= does
  std::vector<std::string> successors = {};         ///< OnFailure= and OnSuccess=
  std::vector<std::string> stop_programs = {};      ///< the executables in ExecStop= and ExecStopPost=
  std::vector<std::string> optional_programs = {};  ///< the executables whose failure is ignored (prefix "-")
  std::vector<std::string> search_path = {};        ///< ExecSearchPath=
  std::string mount_options = {};
};

class UnitInspector {
 public:
  UnitInspector() = default;
  UnitInspector(const UnitInspector&) = delete;
  UnitInspector& operator=(const UnitInspector&) = delete;
  ~UnitInspector();

  /// Loads the unit if necessary. Returns nothing if systemd does not answer within 2 s, and then stops querying it.
  [[nodiscard]] std::optional<UnitDescription> describe(const std::string& unit);

 private:
  sd_bus* bus_ = nullptr;
  bool unreachable_ = false;
};

}  // namespace duet::units

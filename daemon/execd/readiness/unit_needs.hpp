// SPDX-License-Identifier: Apache-2.0
// What systemd needs to start a unit: other units, an account and files. A lookup can block.
#pragma once

#include <string>
#include <vector>

#include "daemon/execd/readiness/storage.hpp"
#include "platform/units/boot_start.hpp"

namespace duet::execd {

struct UnitSurroundings {
  units::UnitLookup unit;
  LaterPaths later;
  std::string root_directory;
  bool has_storage_elsewhere = false;  ///< a file system resource that is not mounted here may hold unit files
  bool follows_provider = false;       ///< an earlier resource may provide whatever is missing now
};

/// Whether a start of the unit also starts a mount or a service, which may prepare its files.
[[nodiscard]] bool starts_helpers(const units::UnitDescription& unit, const units::UnitLookup& lookup);

/// The executables without which the start fails, and which nothing that runs earlier in that start would provide.
/// Each is a path or a bare name.
[[nodiscard]] std::vector<std::string> indispensable_programs(const units::UnitDescription& unit,
                                                              const units::UnitLookup& lookup);

/// The first need that this machine does not meet, as a clause; empty if there is none.
[[nodiscard]] std::string unmet_need(const std::string& name, const units::UnitDescription& unit,
                                     const UnitSurroundings& around);

}  // namespace duet::execd

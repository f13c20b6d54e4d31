// SPDX-License-Identifier: Apache-2.0
// What readiness knows of particular services: how each tests its configuration, and which unit does an agent's job.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/model/readiness.hpp"
#include "daemon/execd/service_test.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

struct ConfigTest {
  ServiceTest test;
  std::vector<std::string> files;  ///< the files and directories that the test's arguments name
};

/// The configuration test for the unit's program, with the unit's files and variables. Absent for an unknown program,
/// and for a unit that does not run as root: a test by root could leave files that the unit's user cannot write.
[[nodiscard]] std::optional<ConfigTest> config_test_of(const units::UnitDescription& unit);
/// The configuration test for an agent. Absent if it is unknown, or its parameters choose another program or options.
[[nodiscard]] std::optional<ConfigTest> config_test_of(const ReadinessSubject& subject,
                                                       const std::string& program_directory);

/// The packaged units that start the same instance as this OCF agent.
[[nodiscard]] std::vector<std::string> twin_units(const ReadinessSubject& subject);

}  // namespace duet::execd

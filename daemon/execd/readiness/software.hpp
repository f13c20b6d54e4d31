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
  std::vector<std::string> files;  ///< the files and directories that its arguments name
};

/// By the program that the unit runs, with the files and variables that the unit gives it. Absent for other programs,
/// and for a unit that runs as another user: root's test could leave files that this user cannot write.
[[nodiscard]] std::optional<ConfigTest> config_test_of(const units::UnitDescription& unit);
/// Absent for other agents, and where the parameters choose another program or other options.
[[nodiscard]] std::optional<ConfigTest> config_test_of(const ReadinessSubject& subject,
                                                       const std::string& program_directory);

/// The packaged units that start the same instance as this OCF agent.
[[nodiscard]] std::vector<std::string> twin_units(const ReadinessSubject& subject);

}  // namespace duet::execd

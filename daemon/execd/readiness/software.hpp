// SPDX-License-Identifier: Apache-2.0
// The servers that can test their configuration, and the command that does so for a unit or an agent.
#pragma once

#include <string>
#include <vector>

#include "core/model/state/readiness.hpp"
#include "daemon/execd/readiness/service_test.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

struct ConfigTest {
  ServiceTest test;
  std::vector<std::string> files;  ///< the files and directories that the test's arguments name
  bool is_prepared = false;  ///< a start first does something that the test leaves out, and that may provide files
};

/// The test for the unit's program, with the unit's options, variables, account and directories. An error's `what` says
/// why there is none, and fits "not tested, because ...".
[[nodiscard]] Result<ConfigTest> config_test_of(const units::UnitDescription& unit);
/// The same for an agent.
[[nodiscard]] Result<ConfigTest> config_test_of(const ReadinessSubject& subject, const std::string& program_directory);

/// The server that a resource runs, even if it cannot be tested. `unit` is null for an agent.
[[nodiscard]] Software software_of(const ReadinessSubject& subject, const units::UnitDescription* unit);

}  // namespace duet::execd

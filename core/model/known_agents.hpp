// SPDX-License-Identifier: Apache-2.0
// OCF agents that manage a service whose package also has a unit for it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/config.hpp"

namespace duet {

/// Describes an OCF agent and the systemd units of the same service. Each string is a space-separated list.
struct KnownAgent {
  std::string_view types;
  std::string_view units;
  std::string_view parameter;      ///< the parameter that selects the instance
  std::string_view packaged;       ///< its values for the instance that the units start
  std::string_view programs = {};  ///< programs that can test the configuration, the best first
  /// Whether the systemd units and the resource agent use the same pid file. systemd deletes that file when a unit
  /// fails to start beside the cluster's daemon, and the agent then reports that daemon as stopped.
  bool shares_pid_file = false;
};

/// Returns the agent's entry in the table of known agents, or null if it has none.
[[nodiscard]] const KnownAgent* known_agent(const AgentRef& agent);

/// The packaged units that start the same instance as the agent does with these parameters.
[[nodiscard]] std::vector<std::string> packaged_units(const AgentRef& agent, const Attributes& parameters);

}  // namespace duet

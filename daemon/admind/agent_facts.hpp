// SPDX-License-Identifier: Apache-2.0
// Whether duet-execd would run an agent on this machine.
#pragma once

#include <optional>
#include <string>

#include "core/message/alert.hpp"
#include "core/message/examination.hpp"

namespace duet::admind {

/// Where duet-execd looks.
struct AgentDirectories {
  std::string ocf = "/usr/lib/ocf/resource.d";
  std::string own_fence = "/usr/libexec/duet";
  std::string fence = "/usr/sbin";
  std::string init = "/etc/init.d";
  std::string alert_runner = alert_runner_socket_path;
};

/// `agent` as AgentRef::text(); it may come from the other node. Nothing is executed. No fact for what is not a file's
/// name, for a unit, and where only root may look. An alert agent is named by alert_agent_prefix and its path.
[[nodiscard]] std::optional<AgentFact> describe_agent(const std::string& agent, const AgentDirectories& directories);

}  // namespace duet::admind

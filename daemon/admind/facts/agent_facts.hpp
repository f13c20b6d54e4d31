// SPDX-License-Identifier: Apache-2.0
// Whether duet-execd would run an agent on this machine.
#pragma once

#include <optional>
#include <string>

#include "core/message/alert.hpp"
#include "core/message/examination.hpp"

namespace duet::admind {

/// The places where duet-execd searches for agents.
struct AgentDirectories {
  std::string ocf = "/usr/lib/ocf/resource.d";
  std::string own_fence = "/usr/libexec/duet";
  std::string fence = "/usr/sbin";
  std::string init = "/etc/init.d";
  std::string alert_runner = alert_runner_socket_path;
};

/// `agent` is an AgentRef::text(), or alert_agent_prefix and a path; it may come from the other node. Nothing is
/// executed. Empty for an invalid file name, a systemd unit, or a path that only root can inspect.
[[nodiscard]] std::optional<AgentFact> describe_agent(const std::string& agent, const AgentDirectories& directories);

}  // namespace duet::admind

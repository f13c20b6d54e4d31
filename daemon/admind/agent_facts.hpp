// SPDX-License-Identifier: Apache-2.0
// Whether duet-execd would run an agent on this machine.
#pragma once

#include <optional>
#include <string>

#include "core/message/examination.hpp"

namespace duet::admind {

/// Where duet-execd looks.
struct AgentDirectories {
  std::string ocf = "/usr/lib/ocf/resource.d";
  std::string own_fence = "/usr/libexec/duet";
  std::string fence = "/usr/sbin";
  std::string init = "/etc/init.d";
};

/// `agent` as AgentRef::text(); it may come from the other node. Nothing is executed. No fact for what is not a file's
/// name, for a unit, and where only root may look.
[[nodiscard]] std::optional<AgentFact> describe_agent(const std::string& agent, const AgentDirectories& directories);

}  // namespace duet::admind

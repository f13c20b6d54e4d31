// SPDX-License-Identifier: Apache-2.0
// Refuses stock agents that depend on Pacemaker features that Duet lacks.
#pragma once

#include "cli/words/failure.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// Fails for an agent that would start under Duet but not do its work.
[[nodiscard]] Outcome<void> check_usable(const AgentRef& agent);

}  // namespace duet::cli

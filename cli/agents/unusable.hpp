// SPDX-License-Identifier: Apache-2.0
// Stock agents that need more of Pacemaker than Duet has.
#pragma once

#include "cli/words/failure.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// Fails for an agent that would start under Duet but not do its work.
[[nodiscard]] Outcome<void> check_usable(const AgentRef& agent);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Stock agents that need more of Pacemaker than Duet has.
#pragma once

#include "cli/words/failure.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// Error: the agent would start and not do its work.
[[nodiscard]] Outcome<void> check_usable(const AgentRef& agent);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Which node is fenced when DLM asks for it and both nodes are members, as after a network split that has healed.
#pragma once

#include <optional>

#include "core/model/plan.hpp"

namespace duet::policy {

/// Returns the fencing that DLM needs, cause S4(h). Both nodes compute it from the shared state, so they agree on one
/// target even if both ask.
[[nodiscard]] std::optional<FenceDemand> dlm_demand(const PolicyInput& input);

}  // namespace duet::policy

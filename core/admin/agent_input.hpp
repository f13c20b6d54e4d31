// SPDX-License-Identifier: Apache-2.0
// Refuses a change after which an agent could not be given its input. Only the node that receives a request asks this.
// It is no part of validate(), which must judge stored changes, and those of an older peer, as their release did.
#pragma once

#include <optional>

#include "core/base/error.hpp"
#include "core/model/config/config.hpp"

namespace duet {

/// What `before` already has is not refused, so that it can be repaired step by step.
[[nodiscard]] std::optional<Error> agent_input_refusal(const ClusterConfig& before, const ClusterConfig& after);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Whether an instance may be promoted, and with which score.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// For a resource that is the promoted role. `verdict` has the scores of the constraints on that role. The agent's
/// score is added, and a sum below 0 forbids the node. `unscored`: as if the agent had deleted its score.
void add_promotion_score(const Assessment& facts, std::size_t role, std::size_t node, bool unscored,
                         NodeVerdict& verdict);

}  // namespace duet::policy

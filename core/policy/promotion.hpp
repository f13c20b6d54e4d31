// SPDX-License-Identifier: Apache-2.0
// Whether an instance may be promoted, and with which score.
#pragma once

#include "core/policy/assessment.hpp"

namespace duet::policy {

/// Adds the agent's score to `verdict`, which holds the scores of the constraints on the promoted role `role`. A sum
/// below 0 forbids the node. With `unscored`, acts as if the agent had deleted its score.
void add_promotion_score(const Assessment& facts, std::size_t role, std::size_t node, bool unscored,
                         NodeVerdict& verdict);

}  // namespace duet::policy

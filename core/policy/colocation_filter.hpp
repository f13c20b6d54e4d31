// SPDX-License-Identifier: Apache-2.0
// Turns the placement of a resource's colocation leaders into bans and scores for that resource.
#pragma once

#include <vector>

#include "core/policy/board.hpp"

namespace duet::policy {

/// `edges` are indexes of Picture::colocations. Their `with` resources have been placed.
void apply_colocations(Board& board, std::size_t resource, const std::vector<std::size_t>& edges);

}  // namespace duet::policy

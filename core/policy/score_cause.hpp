// SPDX-License-Identifier: Apache-2.0
// Names the rule that has given a node the higher score.
#pragma once

#include <string>

#include "core/policy/board.hpp"

namespace duet::policy {

/// ", mainly by constraint web-prefers-a (50)": the largest advantage of that node for the chain. Empty if none is
/// found.
[[nodiscard]] std::string score_cause(const Board& board, const Chain& chain, std::size_t node);

}  // namespace duet::policy

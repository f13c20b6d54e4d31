// SPDX-License-Identifier: Apache-2.0
// Chooses the node for a chain: first keeps the nodes where most of its members and bound resources can run, then
// decides among those nodes by an ordered list of tie-breakers.
#pragma once

#include <optional>

#include "core/policy/board.hpp"

namespace duet::policy {

struct Choice {
  std::size_t node = 0;
  Why why;
  Duration failback_delay{0};  ///< how long the chain stays on `node` before it fails back
};

/// Empty if the first member can run on none of the candidates.
[[nodiscard]] std::optional<Choice> choose_node(const Board& board, const Chain& chain, const Nodes& candidates);

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// failback-delay: which moves wait for it. The coordinator measures the time (core/node/resources/failback_timers.hpp).
#pragma once

#include <optional>

#include "core/policy/board.hpp"

namespace duet::policy {

/// Why the chain, for which `to` has the higher score, stays on `from` for now.
[[nodiscard]] std::optional<Why> failback_wait(const Board& board, const Chain& chain, std::size_t from,
                                               std::size_t to);

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// failback-delay: which moves wait for it. The coordinator measures the time (core/node/resources/failback_timers.hpp).
#pragma once

#include <optional>

#include "core/policy/node_chooser.hpp"

namespace duet::policy {

/// The choice of `from`, if the chain stays there for now although `to` has the higher score.
[[nodiscard]] std::optional<Choice> failback_wait(const Board& board, const Chain& chain, std::size_t from,
                                                  std::size_t to);

}  // namespace duet::policy

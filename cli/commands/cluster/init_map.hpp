// SPDX-License-Identifier: Apache-2.0
// Finds the mistakes in the --fence-map of `init` before anything is changed.
#pragma once

#include <array>
#include <string>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// The map of `device` must give each of `nodes` a machine of its own. The first node is this one.
[[nodiscard]] Outcome<void> check_fence_map(Shell& shell, const Invocation& call, const FenceDevice& device,
                                            const std::array<std::string, 2>& nodes);

/// Tests the device from this machine, which has no duetd yet, if it has the fence key. Only an answer of the host that
/// contradicts the map refuses; the creation of the device finds the rest.
[[nodiscard]] Outcome<void> try_fence_map(Shell& shell, const Invocation& call, const FenceDevice& device,
                                          const std::array<std::string, 2>& nodes);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Nodes of earlier releases (F54): the present core with a lower stream minor.
#pragma once

#include <cstdint>

#include "core/node/node_core.hpp"

namespace duet::sim {

class SimNode;

/// Upgrades the node as the package does: duetd is replaced, and the resources keep running.
void upgrade(SimNode& node);

/// Aborts if the release of that minor could not have handled the step that `core` has just taken (S17). It does not
/// ask the table of features, which is under test.
void check_known_to(std::uint16_t minor, const Event& event, const NodeCore& core);

}  // namespace duet::sim

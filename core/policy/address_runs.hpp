// SPDX-License-Identifier: Apache-2.0
// The last stage of the action graph: neighbouring addresses of an ordered group become due together.
#pragma once

#include "core/policy/action_graph.hpp"

namespace duet::policy {

/// Makes a start or stop ready that waits for nothing but the same, ready operation of its neighbour (own_address.hpp).
void release_address_runs(const Assessment& facts, const std::vector<Need>& needs, ActionGraph& graph);

}  // namespace duet::policy

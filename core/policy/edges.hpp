// SPDX-License-Identifier: Apache-2.0
// The edges of the action graph. Groups and constraints add edges and nothing else.
#pragma once

#include <vector>

#include "core/policy/action_graph.hpp"

namespace duet::policy {

void add_edges(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs, ActionGraph& graph);
/// Adds the edges for kind=Serialize. Call last, after the phases, so that nothing waits for a vertex blocked later.
void add_serialization(const Assessment& facts, ActionGraph& graph);

}  // namespace duet::policy

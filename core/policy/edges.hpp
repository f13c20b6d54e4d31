// SPDX-License-Identifier: Apache-2.0
// The edges of the action graph. Groups and constraints add edges and nothing else.
#pragma once

#include <vector>

#include "core/policy/action_graph.hpp"

namespace duet::policy {

void add_edges(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs, ActionGraph& graph);
/// For kind=Serialize. It comes last, because it chooses among the vertices that are still ready.
void add_serialization(const Assessment& facts, ActionGraph& graph);

}  // namespace duet::policy

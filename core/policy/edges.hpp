// SPDX-License-Identifier: Apache-2.0
// The edges of the action graph. Groups and constraints add edges and nothing else.
#pragma once

#include <vector>

#include "core/policy/action_graph.hpp"

namespace duet::policy {

void add_edges(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs, ActionGraph& graph);
/// For kind=Serialize. It comes last, even after the phases, so that nothing waits for a vertex that is held later.
void add_serialization(const Assessment& facts, ActionGraph& graph);

}  // namespace duet::policy

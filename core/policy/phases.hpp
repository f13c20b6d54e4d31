// SPDX-License-Identifier: Apache-2.0
// The last stage of a decision, for clones with roles or notifications: their instances are demoted, stopped, started
// and promoted in this order, each phase on both nodes before the next, with the notifications around it.
#pragma once

#include <vector>

#include "core/policy/action_graph.hpp"

namespace duet::policy {

/// Adds edges to the operations whose turn has not come, and a vertex for each notification that is due. Returns the
/// role changes that are over.
[[nodiscard]] std::vector<RoleChangeEnd> add_phases(const Assessment& facts, const std::vector<Need>& needs,
                                                    ActionGraph& graph);

/// Whether both steps are starts or stops of one clone with phases, and `one` is in a later phase than `other`.
[[nodiscard]] bool is_later_phase(const Picture& picture, Step one, Step other);

}  // namespace duet::policy

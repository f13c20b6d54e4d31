// SPDX-License-Identifier: Apache-2.0
// What does not run takes down what must come after it or be with it.
#pragma once

#include <vector>

#include "core/policy/placement.hpp"

namespace duet::policy {

/// Bans a resource from the only node of one that must avoid it and that it starts after. There it would displace what
/// it needs, and neither would run.
void spare_prerequisites(const Assessment& facts, Placement& placed);

/// Per resource: it cannot run on any node, whatever is placed where; because of itself, or because of what it comes
/// after or must be with. Only the verdicts of `placed` are read, as own_verdict() made them.
[[nodiscard]] std::vector<bool> cannot_run(const Assessment& facts, const Placement& placed);

/// Takes the node from every resource whose mandatory order, group or colocation INFINITY cannot be met, until nothing
/// changes any more. What people have taken out of our hands (unmanaged, blocked) takes down nothing that runs. Returns
/// those that have lost their node.
[[nodiscard]] std::vector<std::size_t> spread_nowhere(const Assessment& facts, Placement& placed);

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// Judges one plan. It trusts the policy's assessment of the state, but not its placement or its edges.
// docs/internals/simulator.md lists the exemptions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/policy/action_graph.hpp"

namespace duet::plancheck {

/// A sentence for each fault: a ban, group, mandatory colocation or mandatory order that the placement breaks, a start
/// where the resource is not placed or that S1c forbids, a cycle of waits, or a resource that could run.
[[nodiscard]] std::vector<std::string> check_plan(const policy::Picture& picture, const Plan& plan);

/// Finds operations that wait for each other, so that none of them ever begins.
[[nodiscard]] std::optional<std::string> find_wait_cycle(const policy::Picture& picture,
                                                         const policy::ActionGraph& graph);

/// Searches all node assignments for one that runs every resource that the plan runs, and more. The search is skipped
/// if there are more than six primitives.
[[nodiscard]] std::optional<std::string> find_needless_stop(const policy::Assessment& facts, const Plan& plan);

}  // namespace duet::plancheck

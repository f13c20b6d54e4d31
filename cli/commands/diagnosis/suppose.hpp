// SPDX-License-Identifier: Apache-2.0
// What the options of `simulate` let happen: nodes, resources, links, fence devices that fail.
#pragma once

#include <set>

#include "cli/formats/simulation.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Changes `config` and `state` to those in which it has happened, and adds to `simulation` what follows at once.
/// Returns the nodes that no fence device could power off then.
[[nodiscard]] Outcome<std::set<NodeId>> suppose(Shell& shell, const Invocation& call, ClusterConfig& config,
                                                ClusterState& state, Simulation& simulation);

}  // namespace duet::cli

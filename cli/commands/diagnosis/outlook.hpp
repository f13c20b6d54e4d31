// SPDX-License-Identifier: Apache-2.0
// A forecast in the form that `simulate` and `resource relocate` print.
#pragma once

#include <string>

#include "cli/forecast/outlook.hpp"
#include "cli/formats/simulation.hpp"

namespace duet::cli {

/// Name of the node where it runs, in whatever health; empty: on none that is here.
[[nodiscard]] std::string place_name(const ClusterConfig& config, const ClusterState& state, const ObjectId& id);

/// Adds the steps, the places of all resources, what still waits at the end, and the nodes that are not ready.
void add_outlook(const ClusterView& view, const Outlook& outlook, Simulation& simulation);

}  // namespace duet::cli

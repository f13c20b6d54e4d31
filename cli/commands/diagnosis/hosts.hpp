// SPDX-License-Identifier: Apache-2.0
// Asks the nodes for the facts that core/doctor/hosts.hpp judges.
#pragma once

#include <vector>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/doctor/hosts.hpp"
#include "status/incidents.hpp"

namespace duet::cli {

/// Asks through duet-admind.
[[nodiscard]] NodeEvents events_of_peer(Shell& shell, const ClusterView& view, NodeId node);

/// The fence agents of `config` that are installed on this machine.
[[nodiscard]] FenceAgents installed_fence_agents(Shell& shell, const ClusterConfig& config);

/// Each node's event log holds the power-offs that it requested. A node that does not answer is skipped.
[[nodiscard]] std::vector<ClusterEvent> events_of_both_nodes(Shell& shell, const ClusterView& view);

/// Tests the devices that run on a host. One that cannot be tested adds nothing.
[[nodiscard]] doctor::NodeHosts ask_for_hosts(Shell& shell, const Invocation& call, const ClusterConfig& config);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// The operations of a new resource or fence device: those that were typed, and those that its agent advises.
#pragma once

#include <vector>

#include "cli/agents/catalog.hpp"
#include "cli/words/arguments.hpp"
#include "core/agentapi/metadata.hpp"

namespace duet::cli {

/// Errors: as to_operation(); same action and interval twice.
[[nodiscard]] Outcome<std::vector<Operation>> typed_operations(const std::vector<OperationWords>& typed);

/// The typed operations and the agent's defaults (agents.md 1.5): start, stop and, if none was typed,
/// monitors; `monitors_only` for --no-default-ops.
[[nodiscard]] Outcome<std::vector<Operation>> with_default_operations(const std::vector<OperationWords>& typed,
                                                                      const AgentMetadata& metadata,
                                                                      bool monitors_only);

/// What `create` adds for a unit, an init script, a fence device or one of Duet's agents. Empty for any other.
[[nodiscard]] std::vector<Operation> own_operations(AgentCatalog& agents, const AgentRef& agent);

/// Removes what Pacemaker stores and never runs, such as `methods`, as `import` does. Returns a sentence for each.
[[nodiscard]] std::vector<std::string> drop_idle_operations(std::vector<OperationWords>& typed);

/// What is added if the agent proposes no monitor, and to fence devices: each 60 s.
[[nodiscard]] Operation default_monitor();

}  // namespace duet::cli

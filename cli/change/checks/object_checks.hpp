// SPDX-License-Identifier: Apache-2.0
// What a resource or fence device is checked for before it is created or changed, by its own command or with a whole
// configuration.
#pragma once

#include <string_view>

#include "cli/agents/catalog.hpp"
#include "cli/change/checks/agent_check.hpp"

namespace duet::cli {

/// Like resolve_agent(), but fails with error 64 for an agent that exists but cannot be a resource.
[[nodiscard]] Outcome<ResolvedAgent> resolve_resource_agent(Shell& shell, std::string_view typed,
                                                            const ClusterView& view);

/// Whether the change enables the device, or gives an enabled one other settings than it has in `config`.
[[nodiscard]] bool needs_trial(const ClusterConfig& config, const FenceDevice& wanted);

/// Judges a new or changed device: its parameters, its use, and then its test. An empty parameter is being removed.
[[nodiscard]] Outcome<void> review_device(Shell& shell, const Invocation& call, const ClusterView& view,
                                          FenceDevice wanted, Origin origin);

/// Runs the checks and device tests of `create` and `update` on each resource and device that `asked` adds or changes.
[[nodiscard]] Outcome<void> check_changed_objects(Shell& shell, const Invocation& call, const ClusterView& view,
                                                  const ClusterConfig& asked);

}  // namespace duet::cli

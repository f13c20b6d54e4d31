// SPDX-License-Identifier: Apache-2.0
// What a resource or fence device is checked for before it is created or changed, by its own command or with a whole
// configuration.
#pragma once

#include <string_view>

#include "cli/agents/catalog.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// resolve_agent(), and error 64 for an agent that exists but cannot be a resource.
[[nodiscard]] Outcome<ResolvedAgent> resolve_resource_agent(Shell& shell, std::string_view typed,
                                                            const ClusterView& view);

/// W02
void warn_if_enabled(Shell& shell, const AgentRef& agent, const std::string& node);

/// Whether a new or changed device is to be tried before it is committed. A dry run tries it, too, unless that would
/// store a new secret on the nodes; then it warns.
[[nodiscard]] bool wants_device_trial(Shell& shell, const Invocation& call, const FenceDevice& device);

/// The checks and device trials of `create` and `update`, for each resource and device that `asked` adds or changes.
[[nodiscard]] Outcome<void> check_changed_objects(Shell& shell, const Invocation& call, const ClusterView& view,
                                                  const ClusterConfig& asked);

}  // namespace duet::cli

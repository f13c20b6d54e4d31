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

/// Like resolve_agent(), but fails with error 64 for an agent that exists but cannot be a resource.
[[nodiscard]] Outcome<ResolvedAgent> resolve_resource_agent(Shell& shell, std::string_view typed,
                                                            const ClusterView& view);

/// Whether a new or changed device is to be tested before the commit. A dry run also tests the device, unless the test
/// would store a new secret on the nodes; in that case this function warns.
[[nodiscard]] bool wants_device_trial(Shell& shell, const Invocation& call, const FenceDevice& device);

/// Runs the checks and device tests of `create` and `update` on each resource and device that `asked` adds or changes.
[[nodiscard]] Outcome<void> check_changed_objects(Shell& shell, const Invocation& call, const ClusterView& view,
                                                  const ClusterConfig& asked);

}  // namespace duet::cli

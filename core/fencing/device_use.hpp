// SPDX-License-Identifier: Apache-2.0
// What a fence device can be used for, given its configuration and the kind of its agent.
// In all functions `agent` is null if its metadata is not known; then only the configuration counts.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/fencing/agent.hpp"
#include "core/model/config/config.hpp"
#include "core/model/options/options.hpp"

namespace duet {

/// The configured value of a parameter, else the agent's default. Empty if there is neither.
[[nodiscard]] std::string_view effective_parameter(const FenceDevice& device, const FenceAgent* agent,
                                                   const std::string& name);

/// The device is the management controller of one machine, and its agent ignores the plug (fence_ipmilan).
[[nodiscard]] bool controls_one_machine(const FenceDevice& device, const FenceAgent* agent);

/// The device cuts a node off from its storage or network and leaves it running. Its agent says so, or the device has
/// provides=unfencing.
[[nodiscard]] bool is_fabric(const FenceDevice& device, const FenceAgent* agent);

/// Whether the agent reboots by a reset: its `method` defaults to cycle, and the device does not override that.
[[nodiscard]] bool reboots_by_reset(const FenceDevice& device, const FenceAgent* agent);

/// The device covers the node, and nothing suggests that it would act on another machine.
[[nodiscard]] bool usable_for(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent,
                              const Node& node);

/// Why the device is unusable for a node that it seems to be configured for.
[[nodiscard]] std::optional<Finding> device_flaw(const ClusterConfig& config, const FenceDevice& device,
                                                 const FenceAgent* agent);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// A fence device is tried before it becomes part of the configuration.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "cli/change/guard/guard.hpp"
#include "core/fencing/agent.hpp"

namespace duet::cli {

/// Empty if this machine lacks it.
[[nodiscard]] std::optional<FenceAgent> installed_fence_agent(Shell& shell, const FenceDevice& device);

/// What each node finds about this device when it tries it now (core/fencing/trial.hpp). Changes nothing.
[[nodiscard]] Outcome<std::vector<TrialFinding>> ask_nodes(Shell& shell, const Invocation& call,
                                                           const FenceDevice& device);

/// The checks of core/fencing/device_check.hpp, for a device that is created or changed in `config`. A fault that the
/// device in `config` has already is only a warning.
[[nodiscard]] Objections check_device_use(Shell& shell, const ClusterConfig& config, const FenceDevice& device);

/// The answer of ask_nodes() as the error of worst_of(). Warns of a node that has not tried the device.
[[nodiscard]] Outcome<void> trial_result(Shell& shell, const Outcome<std::vector<TrialFinding>>& findings,
                                         const ClusterConfig& config, const FenceDevice& device,
                                         bool for_commit = false);

/// Both nodes try a device before its commit, with the rights of their own daemons. A dry run does so too, unless that
/// would store a new secret on the nodes.
[[nodiscard]] Objections check_by_trial(Shell& shell, const Invocation& call, const ClusterConfig& config,
                                        const FenceDevice& device);

/// Tests the devices in use after a node's address or machine has changed. That change stands, so a failure is a
/// warning. The nodes may still have their `former` addresses, and do not ask a fence host from those.
void warn_unless_fencing_works(Shell& shell, const Invocation& call, const std::set<std::string>& former = {});

/// Before somebody's word that `node` is off: a veto if a device that covers it says now that it is on. duetd
/// asks, so the caller's rights do not matter. A device that does not answer in time causes only a warning.
[[nodiscard]] Objections check_power_state(Shell& shell, const Invocation& call, NodeId node, const std::string& name);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// A fence device is tried before it becomes part of the configuration.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/fencing/agent.hpp"
#include "core/message/admin.hpp"
#include "core/model/config.hpp"

namespace duet::cli {

/// Empty if this machine lacks it.
[[nodiscard]] std::optional<FenceAgent> installed_fence_agent(Shell& shell, const FenceDevice& device);

/// What each node finds about this device when it tries it now (core/fencing/trial.hpp). Changes nothing.
[[nodiscard]] Outcome<std::vector<TrialFinding>> ask_nodes(Shell& shell, const Invocation& call,
                                                           const FenceDevice& device);

/// The finding that says most, in words; nothing if none speaks against the device. `for_commit`: it is about to be
/// committed, and the way to do that without a proof is told.
[[nodiscard]] std::optional<Failure> worst_of(const std::vector<TrialFinding>& findings, const ClusterConfig& config,
                                              const FenceDevice& device, bool for_commit);

/// The checks of core/fencing/device_check.hpp, for a device that is created or changed in `config`. Prints the
/// warnings. An error is only a warning with --force, or if the device in `config` already has it.
[[nodiscard]] Outcome<void> check_device_use(Shell& shell, const ClusterConfig& config, const FenceDevice& device);

/// Both nodes try the device as it would be (core/fencing/trial.hpp), each with the rights of its own daemons, so that
/// the caller needs no more than for the change itself. Changes nothing. A node that cannot be asked is told as a
/// warning. Errors: what a node found to be wrong (E02 no agent there, E12 nobody answers, E13 another key, E14 no such
/// machine, E16 the map names another machine), or no trial was possible. With `for_commit`, check_device_use() comes
/// first.
[[nodiscard]] Outcome<void> try_device(Shell& shell, const Invocation& call, const ClusterConfig& config,
                                       const FenceDevice& device, bool for_commit = true);

/// The last part of try_device(), for findings that are at hand.
[[nodiscard]] Outcome<void> judge_trial(Shell& shell, const std::vector<TrialFinding>& findings,
                                        const ClusterConfig& config, const FenceDevice& device, bool for_commit);

/// Tests the devices in use after a node's address or machine has changed. That change stands, so a failure is a
/// warning. The nodes may still have their `former` addresses, and do not ask a fence host from those.
void warn_unless_fencing_works(Shell& shell, const Invocation& call, const std::set<std::string>& former = {});

/// Before somebody's word that `node` is off: 107 if a device that covers it says, asked now, that it is on. duetd
/// asks, so the caller's rights do not matter. A device that does not answer in time causes only a warning.
[[nodiscard]] Outcome<void> refuse_if_on(Shell& shell, const Invocation& call, NodeId node, const std::string& name);

}  // namespace duet::cli

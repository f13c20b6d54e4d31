// SPDX-License-Identifier: Apache-2.0
// What the nodes have found in the test of a fence device (core/fencing/trial.hpp), as an error with its cure.
#pragma once

#include <optional>
#include <vector>

#include "cli/words/failure.hpp"
#include "core/message/ipc.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// The finding that says most, in words; nothing if none speaks against the device: E02 no agent there, E12 nobody
/// answers, E13 another key, E14 no such machine, E16 the map names another machine. `for_commit`: the device is about
/// to be committed, and the way to do that without a proof is told. `hosts`: see proven_hosts().
[[nodiscard]] std::optional<Failure> worst_of(const std::vector<TrialFinding>& findings, const ClusterConfig& config,
                                              const FenceDevice& device, bool for_commit,
                                              const std::vector<NodeHost>& hosts);

/// The hosts that have answered this device with these very settings. Their silence is no reason to change it.
[[nodiscard]] std::vector<NodeHost> proven_hosts(const ClusterView& view, const FenceDevice& device);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Checks whether a fence_sbd message would reset a node. The agent succeeds even if no sbd daemon reads the disks.
// Each returned text completes "NODE cannot use sbd: ", and is empty if there is no problem.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/state/fitness.hpp"

namespace duet::sbd {

[[nodiscard]] bool is_sbd_device(const FenceDevice& device);
/// Whether an enabled fence device uses fence_sbd.
[[nodiscard]] bool is_configured(const ClusterConfig& config);
/// Whether an enabled fence device uses fence_sbd and fencing is enabled.
[[nodiscard]] bool is_relied_on(const ClusterConfig& config);

[[nodiscard]] std::vector<std::string> disk_paths(const SbdReport& report);
/// The agent's parameter `devices` is empty, or names exactly the daemon's disks.
[[nodiscard]] bool names_disks(std::string_view devices, const SbdReport& report);

/// Why a message through the configured devices might leave the node running. Lost disks are no such reason: a node
/// that cannot read enough of them is reset by its watchdog.
[[nodiscard]] std::string flaw(const ClusterConfig& config, const Node& node, const SbdReport& report);

/// The nodes are known to watch different disks, whatever their paths are.
[[nodiscard]] bool watch_different_disks(const SbdReport& one, const SbdReport& other);
/// The nodes are known to share enough disks to deliver a message.
[[nodiscard]] bool share_enough_disks(const SbdReport& one, const SbdReport& other);

/// The disks that the daemon does not read now; only a warning while it reads enough of the others.
[[nodiscard]] std::optional<Impairment> lost_disks(const SbdReport& report);

}  // namespace duet::sbd

// SPDX-License-Identifier: Apache-2.0
// What the fence host must know to limit its key to this pair: the nodes' addresses and their virtual machines.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "cli/shell/shell.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

/// Adds the machines that the device's host map or host list names, if it can reach duet-virtd.
void add_machines(std::vector<HostMapEntry>& map, const ClusterConfig& config, const FenceDevice& device);

/// Whether a resource has this address, so that its node does not keep it.
[[nodiscard]] bool is_floating_address(Shell& shell, const std::string& address);

/// The value for `duet-virtd setup --domains`, with the addresses that the nodes have now. Errors: a node cannot be
/// asked, or the map names a machine that is no node.
[[nodiscard]] Outcome<std::string> host_domains(Shell& shell, const std::vector<HostMapEntry>& map);

/// The numeric addresses that the links have `before` a change, and no longer `after` it.
[[nodiscard]] std::set<std::string> former_addresses(Shell& shell, const setup::ConfEntry& before,
                                                     const setup::ConfEntry& after);

/// Adds the host's command to the failure of a device test, if the groups of the host can be its cause.
[[nodiscard]] Failure with_host_command(Shell& shell, const ClusterConfig& config, const FenceDevice& device,
                                        Failure failed);

}  // namespace duet::cli

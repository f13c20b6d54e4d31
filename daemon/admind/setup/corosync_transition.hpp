// SPDX-License-Identifier: Apache-2.0
// Switches both nodes to a new corosync.conf, and rolls back if corosync rejects it or the nodes lose contact.
#pragma once

#include <string>
#include <vector>

#include "daemon/admind/commands.hpp"

namespace duet::admind {

/// Lets the nodes be reached at the addresses of `conf` too, because the machines may have moved already.
void expect_addresses(const Tools& tools, std::string_view conf);

/// Checks this node's file before a reload. corosync drops parts of what it has loaded even if it refuses the file.
[[nodiscard]] Result<void> check_reloadable(Nodes& nodes);

/// Makes up for a reload that an interrupted change has missed. Does nothing unless both nodes have the same files.
void reload_shared_files(Nodes& nodes);

/// Installs `wanted` on the nodes `names` and has a running corosync load it. `present` is what this node has now. Both
/// lists of files begin with corosync.conf.
[[nodiscard]] SetupResult change_and_reload(const Tools& tools, const std::vector<std::string>& names,
                                            const std::vector<NodeFile>& present, const StageChange& wanted);

}  // namespace duet::admind

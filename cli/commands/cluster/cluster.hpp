// SPDX-License-Identifier: Apache-2.0
// Starting the cluster on nodes: for the commands that do more than that, too.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Starts corosync and duetd; with `--wait` also waits until the nodes are in the cluster. Prints the lines of pcs.
[[nodiscard]] Outcome<SetupResult> start_nodes(Shell& shell, const Invocation& call, ControlNodes which);

}  // namespace duet::cli

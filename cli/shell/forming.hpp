// SPDX-License-Identifier: Apache-2.0
// A cluster that is not there yet: the machine has none, or its nodes are still joining.
#pragma once

#include <optional>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Why no cluster can be started from this machine's corosync.conf: see setup::check_in_cluster(). Empty for a file
/// that the user may not read.
[[nodiscard]] std::optional<Error> why_no_cluster(const Machine& machine);

/// Whether no change can be committed only because a node is expected to join: this one, or a peer that was not lost.
[[nodiscard]] bool is_forming(const ClusterView& view);

/// Waits a limited time while the cluster is forming. `view` is the latest one; references from Shell::view() stay
/// valid. Reports no failure: the request that follows gets the reason from duetd.
void await_forming(Shell& shell, ClusterView view);

}  // namespace duet::cli

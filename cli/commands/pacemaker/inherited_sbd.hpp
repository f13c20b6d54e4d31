// SPDX-License-Identifier: Apache-2.0
// Checks whether the sbd daemon of a Pacemaker cluster can keep running after Pacemaker stops.
#pragma once

#include <map>

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Fails if a node would reset when Pacemaker stops, or Duet could not rely on its sbd. `reports` must cover all nodes.
[[nodiscard]] Outcome<void> judge_inherited_sbd(const ClusterConfig& config,
                                                const std::map<NodeId, SbdReport>& reports);

/// Like judge_inherited_sbd(), but gets the reports from each node's duet-execd, because no duetd runs yet.
[[nodiscard]] Outcome<void> check_inherited_sbd(Shell& shell, const ClusterConfig& config);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// Refuses resources with which something would run on both nodes in a way that Duet cannot hold back: a file system
// that a boot mounts, a wrapper that leaves its service running, and a stateless unit that pulls in more than it may.
#pragma once

#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Asks the nodes, but only about what `after` adds. Nothing is asked with -f.
[[nodiscard]] Objections check_unheld_starts(Shell& shell, const Invocation& call, const ClusterView& view,
                                             const ClusterConfig& after);

}  // namespace duet::cli

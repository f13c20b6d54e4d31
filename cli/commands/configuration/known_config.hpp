// SPDX-License-Identifier: Apache-2.0
// Gets the cluster view for commands that show or save the configuration, refusing a new store's empty placeholder.
#pragma once

#include "cli/shell/shell.hpp"

namespace duet::cli {

/// Like Shell::view(). Error 69 if this node has only the empty configuration that a new or lost store begins with,
/// and has not compared it with the other node's yet. Warns if the other node may have a newer one.
[[nodiscard]] Outcome<const ClusterView*> view_with_known_config(Shell& shell);

}  // namespace duet::cli

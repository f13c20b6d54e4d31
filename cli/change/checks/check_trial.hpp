// SPDX-License-Identifier: Apache-2.0
// Tries a new or changed service check against the running service. A mistyped one would have that service restarted.
#pragma once

#include "cli/change/guard/guard.hpp"

namespace duet::cli {

/// Has duet-execd try each such check on the nodes where its resource runs. Returns an objection for each that fails
/// or could not be tried. A new tracker of a running resource is tried on both nodes.
[[nodiscard]] Objections try_changed_checks(Shell& shell, const Invocation& call, const ClusterView& view,
                                            const ClusterConfig& after);

}  // namespace duet::cli

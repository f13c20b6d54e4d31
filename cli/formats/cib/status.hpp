// SPDX-License-Identifier: Apache-2.0
// Converts a CIB's status section to the state that duetd would have after the same operation results.
#pragma once

#include "cli/formats/cib/cib.hpp"
#include "cli/formats/simulation.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// `cib` must have been read from `root`. Adds the immediate actions to `simulation`: fencing lost nodes and stopping
/// resources that are no longer configured. Fence devices are assumed to work.
[[nodiscard]] ClusterView cib_view(const XmlElement& root, const Cib& cib, std::int64_t unix_ms,
                                   Simulation& simulation);

/// How many nodes are members and have joined.
[[nodiscard]] std::size_t online_in_cib(const XmlElement& root);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// The status section of a CIB as the state that duetd would have after the same results.
#pragma once

#include "cli/formats/cib/cib.hpp"
#include "cli/formats/simulation.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// `cib` is read from `root`. What is due at once goes into `simulation`: the fencing of lost nodes, and the stop of
/// what is no longer configured. Fence devices are taken to work.
[[nodiscard]] ClusterView cib_view(const XmlElement& root, const Cib& cib, std::int64_t unix_ms,
                                   Simulation& simulation);

/// How many nodes are members and have joined.
[[nodiscard]] std::size_t online_in_cib(const XmlElement& root);

}  // namespace duet::cli

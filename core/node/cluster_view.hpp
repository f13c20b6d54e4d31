// SPDX-License-Identifier: Apache-2.0
// What the command line is shown: the configuration, the shared state, and what only this node knows, at one moment.
#pragma once

#include <cstdint>
#include <vector>

#include "core/node/parts.hpp"

namespace duet::node {

[[nodiscard]] ClusterView cluster_view(const Parts& parts, Instant now, WallTime wall);

}  // namespace duet::node

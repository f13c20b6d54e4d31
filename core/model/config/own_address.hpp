// SPDX-License-Identifier: Apache-2.0
// Addresses of Duet's own agent. Neighbours in an ordered group start and stop together, and duet-execd keeps their
// order (docs/internals/adr/0056-addresses-in-batches.md).
#pragma once

#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

[[nodiscard]] bool is_own_address(const AgentRef& agent);

/// The runs of two or more neighbouring members that are such addresses. A group that is cloned or has no order has
/// none.
[[nodiscard]] std::vector<std::vector<ObjectId>> address_runs(const ClusterConfig& config, const Group& group);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Every failover among the events, for what counts or draws more than the last one.
#pragma once

#include <vector>

#include "status/events.hpp"

namespace duet::cli {

/// In the order in which they began. Each is what last_fail_over() returns for its chain of events.
[[nodiscard]] std::vector<FailOver> all_fail_overs(const std::vector<ClusterEvent>& events);

}  // namespace duet::cli

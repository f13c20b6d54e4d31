// SPDX-License-Identifier: Apache-2.0
// Every failover among the events, for what counts or draws more than the last one.
#pragma once

#include <vector>

#include "status/events.hpp"

namespace duet::cli {

/// Returns the failovers in the order in which they began, each as last_fail_over() reports its chain of events.
[[nodiscard]] std::vector<FailOver> all_fail_overs(const std::vector<ClusterEvent>& events);

}  // namespace duet::cli

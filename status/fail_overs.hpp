// SPDX-License-Identifier: Apache-2.0
// Extracts all failovers from the events, for callers that count or draw more than the latest one.
#pragma once

#include <vector>

#include "status/events.hpp"

namespace duet::cli {

/// Returns the failovers in the order in which they began, each as last_fail_over() reports its chain of events.
[[nodiscard]] std::vector<FailOver> all_fail_overs(const std::vector<ClusterEvent>& events);

}  // namespace duet::cli

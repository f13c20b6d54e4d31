// SPDX-License-Identifier: Apache-2.0
// Which failed starts are tried again, and when. A retry only forgets the failure and calls for probes. The start that
// follows is planned like any other, and needs the same evidence.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "core/model/plan.hpp"

namespace duet {

inline constexpr Duration first_retry_delay = 5s;

/// From a failed start to its retry: 5, 10, 20 and so on, up to 300 s.
[[nodiscard]] inline Duration retry_delay(const ResourceOnNode& place) {
  return std::min<Duration>(first_retry_delay * (1U << std::min(place.retries, 6U)), 300s);
}

/// Whether a failed start bans the resource from the node, and its options and other failures allow a retry.
[[nodiscard]] bool is_retriable(const ClusterConfig& config, const ClusterState& state, const ObjectId& id,
                                NodeId node);

/// The failures to forget for a retry of `id` on `node`: its own, and those of its service that would still be in the
/// way. Empty unless that starts something that runs nowhere, and touches neither storage nor anything that serves.
[[nodiscard]] std::vector<std::pair<ObjectId, NodeId>> start_retry(const PolicyInput& input, const ObjectId& id,
                                                                   NodeId node);

}  // namespace duet

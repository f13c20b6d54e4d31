// SPDX-License-Identifier: Apache-2.0
// Which recurring monitors should be running on a node.
#pragma once

#include <cstdint>
#include <vector>

#include "core/model/state/state.hpp"

namespace duet {

struct MonitorDue {
  ObjectId resource;
  Duration interval{0};           ///< > 0; the next run begins this long after the previous one ended
  Duration timeout{0};            ///< > 0
  Duration start_delay{0};        ///< before the first run
  std::uint32_t check_level = 0;  ///< OCF_CHECK_LEVEL
  Attributes extra;               ///< other options of the operation
  friend bool operator==(const MonitorDue&, const MonitorDue&) = default;
};

/// Known to be stopped there, with nothing left to do about it.
[[nodiscard]] bool is_idle(const ResourceOnNode& place);

/// The instance has begun its part in a role change with notifications. Until that ends, an agent may leave it in any
/// state: some shut the server down to demote it, and others finish a promotion in the notification after it.
[[nodiscard]] bool is_changing_role(const ResourceState& resource, NodeId node);

/// In configuration order. Where the resource runs; if it is unmanaged also where it has failed or ran last: people may
/// start it again. Those with role=Stopped run where it is idle instead. None in maintenance of the cluster, the node
/// or the resource, none for switched-off operations, and none for resources that use DLM while it waits for a fencing.
[[nodiscard]] std::vector<MonitorDue> wanted_monitors(const ClusterConfig& config, const ClusterState& state,
                                                      NodeId node);

}  // namespace duet

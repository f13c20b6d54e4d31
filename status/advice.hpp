// SPDX-License-Identifier: Apache-2.0
// What an administrator can do about a node that is missing, the safest step first.
#pragma once

#include <string>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::cli {

/// The first attempt to fence the node is running or waits for its delay. `stonith confirm` would be unsafe advice.
[[nodiscard]] bool is_being_fenced(const ClusterView& view, NodeId node);

/// Returns unindented lines. Each is a complete remedy and ends with its command, if it has one. Empty for a node that
/// is in the cluster.
[[nodiscard]] std::vector<std::string> missing_node_advice(const ClusterView& view, NodeId node);

/// A sentence on why the first attempt to fence the node may fail; empty if nothing suggests that. A new duetd counts
/// its attempts from zero, so the count alone is no reason for confidence.
[[nodiscard]] std::string doubt_about_fencing(const ClusterView& view, NodeId node);

}  // namespace duet::cli

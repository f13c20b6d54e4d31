// SPDX-License-Identifier: Apache-2.0
// Checks whether a node may be replaced, and whether a machine qualifies as its replacement.
#pragma once

#include <string>

#include "core/message/ipc.hpp"
#include "core/message/node_request.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

/// duetd takes a node's new boot as proof that the earlier one has ended (E4). That is false if the two are different
/// machines, so other evidence must exist before a new machine gets corosync's key.
/// Errors: refused; busy if there is evidence, but the old machine is still in corosync's membership.
[[nodiscard]] Result<void> check_vacant(const ClusterView& view, NodeId node);

/// Whether this is the ring that Debian's corosync package starts: one node on the loopback address.
[[nodiscard]] bool is_packaged_ring(const RingFact& ring);

/// Whether the examined machine can become `node` of `cluster`. It can then be cleared without harm to any cluster.
/// The examination must include pacemaker.service and duetd.service. Error: refused.
[[nodiscard]] Result<void> check_newcomer(const NodeFacts& machine, const CorosyncNode& node,
                                          const std::string& cluster);

}  // namespace duet::setup

// SPDX-License-Identifier: Apache-2.0
// ServiceTable: the services of a configuration, and whether each one serves on a node. A service is a group, a clone
// or a single resource. It serves where all its members run, its role is filled and its checks have passed.
#pragma once

#include <map>
#include <vector>

#include "core/model/state/state.hpp"

namespace duet::node {

struct ServiceMember {
  Primitive primitive;
  bool promoted = false;       ///< it serves only in the promoted role
  bool is_stateless = false;   ///< a node that boots alone may start it
  bool is_left_alone = false;  ///< on some node, so an administrator may start it there unnoticed
};
/// By service, what its clients need: its enabled members in their order, then the clones that it follows. A disabled
/// service is not listed, but one that a command has stopped for a while is.
using ServiceTable = std::map<ObjectId, std::vector<ServiceMember>>;
[[nodiscard]] ServiceTable service_table(const ClusterConfig& config);

enum class MemberState : std::uint8_t {
  serves,
  unsure,  ///< not probed yet, or its check has no verdict yet
  mute,    ///< it runs, and hangs or fails its check
  down,
};
/// `fitness`: the newest report of that node.
[[nodiscard]] MemberState member_state(const ClusterConfig& config, const ClusterState& state,
                                       const ServiceMember& member, NodeId node, const Fitness& fitness);

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// PeerHardware: the Ethernet addresses that the peer has reported. A switch can go on answering ARP with one of them
// after the peer has given a floating address up, and the shared state forgets the report of a node that is down.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/model/state/state.hpp"

namespace duet::node {

class PeerHardware {
 public:
  void remember(const NodeState& peer);
  /// The value of peer_hardware_name for a start of `resource`; empty if the peer may still have the address.
  [[nodiscard]] std::string harmless_for(const ObjectId& resource, NodeId peer, const ClusterConfig& config,
                                         const ClusterState& state, const FenceAgents& agents) const;

 private:
  std::vector<std::uint64_t> known_;  ///< the oldest first
};

}  // namespace duet::node

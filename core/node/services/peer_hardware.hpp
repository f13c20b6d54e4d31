// SPDX-License-Identifier: Apache-2.0
// PeerHardware: the Ethernet addresses that the peer has reported. They tell its answers from those of other machines.
// A switch can go on answering with one of them, and the shared state forgets the report of a node that is down.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/model/state/state.hpp"

namespace duet::node {

class PeerHardware {
 public:
  void remember(const std::vector<std::uint64_t>& reported);
  [[nodiscard]] const std::vector<std::uint64_t>& known() const { return known_; }
  /// Whether there are `machines`, and all of them are the peer.
  [[nodiscard]] bool is_only_peer(const std::vector<std::uint64_t>& machines) const;
  /// The value of peer_hardware_name for a start of `resource`; empty if the peer may still have the address.
  [[nodiscard]] std::string harmless_for(const ObjectId& resource, NodeId peer, const ClusterConfig& config,
                                         const ClusterState& state, const FenceAgents& agents) const;

 private:
  std::vector<std::uint64_t> known_;  ///< the oldest first
};

}  // namespace duet::node

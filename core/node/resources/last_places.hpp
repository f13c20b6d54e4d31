// SPDX-License-Identifier: Apache-2.0
// LastPlaces: where the events of an earlier duetd leave each resource running.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::node {

class LastPlaces {
 public:
  /// `events` are ascending.
  LastPlaces(const ClusterConfig& config, NodeId self, const std::vector<ClusterEvent>& events);

  /// Of a promotable clone: its promoted role.
  [[nodiscard]] std::optional<NodeId> of(const ObjectId& resource) const;
  void forget(const ObjectId& resource) { places_.erase(resource); }
  void forget_unless(const auto& is_kept) {
    std::erase_if(places_, [&](const auto& place) { return !is_kept(place.first); });
  }

 private:
  void recall(const ClusterConfig& config, const ClusterEvent& event);

  std::map<ObjectId, NodeId> places_;
  std::map<ObjectId, std::uint64_t>
      newest_;  ///< the sequence of each service's record; the peer sends the newest first
};

}  // namespace duet::node

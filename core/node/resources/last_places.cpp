// SPDX-License-Identifier: Apache-2.0
// See last_places.hpp.
#include "core/node/resources/last_places.hpp"

#include "core/message/ipc_compat.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"

namespace duet::node {

LastPlaces::LastPlaces(const ClusterConfig& config, NodeId self, const std::vector<ClusterEvent>& events) {
  bool has_left = false;
  for (const ClusterEvent& event : events) {
    if (!event.node) continue;
    recall(config, event);
    if (event.facts && event.facts->action == EventAction::leave && event.node == self) has_left = true;
    if (step_of(event) == EventStep::joined) has_left = false;
  }
  // The peer may have stopped its resources in good order since.
  if (has_left) std::erase_if(places_, [self](const auto& place) { return place.second != self; });
}

void LastPlaces::recall(const ClusterConfig& config, const ClusterEvent& event) {
  const auto did = [&](EventAction action) {
    return event.facts && event.facts->action == action && event.facts->result == EventResult::ok;
  };
  // Of a move while this node was off, it has only the peer's record.
  if (event.facts && event.facts->outage && event.facts->outage->state == OutageRecord::State::served) {
    std::uint64_t& newest = newest_[event.subject];
    if (event.facts->outage->sequence < newest) return;
    newest = event.facts->outage->sequence;
    for (const ObjectId& id : primitives_of(config, event.subject)) places_[id] = *event.node;
  }
  const bool has_role = is_promotable(config, event.subject);
  // A probe makes an event only if it finds the resource running.
  if (has_role ? did(EventAction::promote) : step_of(event) == EventStep::started || did(EventAction::probe))
    places_[event.subject] = *event.node;
  const bool has_left = step_of(event) == EventStep::stopped || did(EventAction::demote);
  if (has_left && of(event.subject) == event.node) places_.erase(event.subject);
}

std::optional<NodeId> LastPlaces::of(const ObjectId& resource) const {
  const auto found = places_.find(resource);
  return found == places_.end() ? std::nullopt : std::optional{found->second};
}

}  // namespace duet::node

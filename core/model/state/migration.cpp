// SPDX-License-Identifier: Apache-2.0
// See migration.hpp.
#include "core/model/state/migration.hpp"

#include <algorithm>

namespace duet {

bool may_still_arrive(const ResourceState& resource, NodeId node) {
  const auto place = resource.on.find(node);
  return place != resource.on.end() && place->second.transit == Transit::expected &&
         std::ranges::any_of(resource.on, [](const auto& other) { return other.second.transit == Transit::leaving; });
}

void expect_migration(const ClusterState& state, ResourceState& resource, NodeId source) {
  for (auto& [id, place] : resource.on) {
    const auto node = state.nodes.find(id);
    if (id == source) {
      place.transit = Transit::leaving;
    } else if (node != state.nodes.end() && !node->second.evidence) {
      place.transit = Transit::expected;
      if (!place.may_run) place.may_run = MayRun{node->second.incarnation.boot, place.highest_op};
    }
  }
}

void note_transit_order(const ClusterState& state, ResourceState& resource, NodeId node, Action action) {
  if (action == Action::migrate_to) return expect_migration(state, resource, node);
  ResourceOnNode& place = resource.on[node];
  if (place.transit == Transit::none || place.transit == Transit::leaving || may_still_arrive(resource, node)) return;
  place.transit = Transit::none;
  if (action == Action::probe) place.probed = false;  // so that the probe is requested again if it never begins
}

void end_migration(const ClusterState& state, ResourceState& resource, NodeId source, MigrationEnd end) {
  expect_migration(state, resource, source);
  if (end == MigrationEnd::unknown) {
    resource.on[source].probed = false;
    return;
  }
  for (auto& [id, place] : resource.on) {
    if (place.transit != Transit::expected) continue;
    // A migration that has failed is cleaned up on both nodes: first on the source, which may still be sending.
    if (end == MigrationEnd::failed) place.needs_stop = true;
    if (end == MigrationEnd::succeeded && !place.pending) place.transit = Transit::arrived;
  }
}

}  // namespace duet

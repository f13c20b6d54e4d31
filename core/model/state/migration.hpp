// SPDX-License-Identifier: Apache-2.0
// How a live migration changes the shared state. It is the only way in which a resource appears on a node that runs no
// operation for it, so nothing that the target reports is evidence (E1, E2) while the source may still be sending.
#pragma once

#include <cstdint>

#include "core/model/state/state.hpp"

namespace duet {

/// Whether `node` is the target of a migration whose source has not been stopped or probed since it began to send.
[[nodiscard]] bool may_still_arrive(const ResourceState& resource, NodeId node);

/// `source` runs migrate_to, or has run it without its result being applied. The other node joins the may-run set,
/// unless it is known to be down.
void expect_migration(const ClusterState& state, ResourceState& resource, NodeId source);

/// Updates the migration state when a request for any action has been delivered.
void note_transit_order(const ClusterState& state, ResourceState& resource, NodeId node, Action action);

enum class MigrationEnd : std::uint8_t {
  succeeded,
  failed,
  unknown,  ///< migrate_to never began, or its result was lost
};

/// migrate_to has ended on `source`.
void end_migration(const ClusterState& state, ResourceState& resource, NodeId source, MigrationEnd end);

}  // namespace duet

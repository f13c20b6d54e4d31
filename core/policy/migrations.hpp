// SPDX-License-Identifier: Apache-2.0
// Live migration in the action graph. A move is planned as a stop and a start. Where the start needs nothing that waits
// for the stop, three operations take their place: migrate_to on the source, migrate_from on the target, and the stop.
#pragma once

#include "core/policy/action_graph.hpp"

namespace duet::policy {

/// `graph` must already have all edges except those of serialization and of phases.
void add_migrations(const Assessment& facts, const Placement& placed, ActionGraph& graph);

}  // namespace duet::policy

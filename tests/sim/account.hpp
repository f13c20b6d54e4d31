// SPDX-License-Identifier: Apache-2.0
// What the nodes tell of incidents, as trace events for the checker of S27 (tests/checker/account.cpp).
#pragma once

#include "core/message/ipc.hpp"

namespace duet::sim {

class World;

/// Which primitives each service needs, worked out without the incident log's own table.
void trace_services(World& world, const ClusterConfig& config);
void trace_outage(World& world, NodeId teller, const OutageRecord& outage);
/// When both nodes have been joined and at rest for a while: their lasting outages, and whether they tell the same.
void trace_accounts(World& world);

}  // namespace duet::sim

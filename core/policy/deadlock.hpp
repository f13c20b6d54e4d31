// SPDX-License-Identifier: Apache-2.0
// Validation refuses cycles among starts. An order that makes a stop wait can still close a cycle, because starts wait
// for stops. Whether such a cycle arises depends on the state.
#pragma once

#include "core/policy/action_graph.hpp"

namespace duet::policy {

/// Drops each order that makes a stop wait for an operation that itself waits for that stop, directly or not.
void break_deadlocks(const Picture& picture, ActionGraph& graph);

}  // namespace duet::policy

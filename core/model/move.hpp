// SPDX-License-Identifier: Apache-2.0
// A move is a preference of each resource that takes part, and ends for each when it has arrived.
#pragma once

#include "core/model/state.hpp"

namespace duet {

/// It runs on that node; a promotable one, in the promoted role.
[[nodiscard]] bool is_in_place(const ClusterConfig& config, const ClusterState& state, const ObjectId& id, NodeId node);

/// The promoted role was moved to that node and is there, but its agent's scores may still favour the other node.
[[nodiscard]] bool holds_moved_role(const ResourceState& resource, NodeId node);

/// What runs and is tied to `id` takes part: its stickiness would otherwise draw back those that arrive first.
void begin_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target);

/// A move is one decision and not a rule: it is not tried again when the failure of `id` on `target` is forgotten.
void give_up_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target);

}  // namespace duet

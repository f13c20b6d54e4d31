// SPDX-License-Identifier: Apache-2.0
// A move gives each resource involved a temporary preference for the target node, until that resource has arrived.
#pragma once

#include "core/model/state/state.hpp"

namespace duet {

/// Whether the resource runs on `node`. A promotable resource must also be promoted there.
[[nodiscard]] bool is_in_place(const ClusterConfig& config, const ClusterState& state, const ObjectId& id, NodeId node);

/// Whether a clone's promoted role has reached `node` after a move. Its promotion scores may still favour the peer.
[[nodiscard]] bool holds_moved_role(const ResourceState& resource, NodeId node);

/// Running resources tied to `id` move too: their stickiness would otherwise pull back the ones that arrive first.
void begin_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target);

/// A move is one decision and not a rule: it is not tried again when the failure of `id` on `target` is forgotten.
void give_up_move(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId target);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Which resources are tied to which, by groups, clones and constraints.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

/// The primitives that must share a node with `id`, its own included. Of a promotable clone, the promoted role counts.
[[nodiscard]] std::set<ObjectId> moving_together(const ClusterConfig& config, const ObjectId& id);
/// The same for each of `ids`. No set is returned twice.
[[nodiscard]] std::vector<std::set<ObjectId>> sets_moving_together(const ClusterConfig& config,
                                                                   const std::vector<ObjectId>& ids);

/// The primitives that any chain of orders and colocations connects with one of `ids`, their own included.
[[nodiscard]] std::set<ObjectId> related_primitives(const ClusterConfig& config, const std::vector<ObjectId>& ids);

/// The same for each of `ids` by itself, by mandatory orders and colocations with the score INFINITY alone.
[[nodiscard]] std::vector<std::set<ObjectId>> bound_primitives(const ClusterConfig& config,
                                                               const std::vector<ObjectId>& ids);

/// Returns the primitives that start after one of `firsts`, by any chain of groups and orders.
[[nodiscard]] std::set<ObjectId> starting_after(const ClusterConfig& config, std::vector<ObjectId> firsts);

/// The primitives that the change can start, stop or move; nullopt means all primitives.
[[nodiscard]] std::optional<std::set<ObjectId>> affected_primitives(const ClusterConfig& before,
                                                                    const ClusterConfig& after);

/// Returns the resources that the cluster must stop before it stops the resource `id`. Only the order within a group
/// and mandatory, symmetrical order constraints count.
[[nodiscard]] std::set<ObjectId> stopping_before(const ClusterConfig& config, const ObjectId& id);

}  // namespace duet

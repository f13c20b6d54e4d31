// SPDX-License-Identifier: Apache-2.0
// A constraint or a command names a clone, a group or a primitive: which primitives that means.
#pragma once

#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"
#include "core/model/config/group_order.hpp"

namespace duet {

/// The members of a group in their order, or the primitive itself;
/// of a clone, those of its child. Empty if `id` is unknown.
[[nodiscard]] inline std::vector<ObjectId> primitives_of(const ClusterConfig& config, std::string_view id) {
  if (const Clone* clone = config.clone(id); clone != nullptr) id = clone->child;
  if (const Group* group = config.group(id); group != nullptr) return chained_members(config, *group);
  if (config.primitive(id) != nullptr) return {ObjectId{id}};
  return {};
}

/// The primitive `id` with all others of its group, in their order.
[[nodiscard]] inline std::vector<ObjectId> with_its_group(const ClusterConfig& config, std::string_view id) {
  const Group* group = config.group_of(id);
  return group != nullptr ? chained_members(config, *group) : primitives_of(config, id);
}

/// The clone or group that contains `id`, or `id` itself.
[[nodiscard]] inline ObjectId outermost(const ClusterConfig& config, std::string_view id) {
  if (const Clone* clone = config.clone_around(id); clone != nullptr) return clone->id;
  const Group* group = config.group_of(id);
  return ObjectId{group != nullptr ? group->id : id};
}

}  // namespace duet

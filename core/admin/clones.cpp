// SPDX-License-Identifier: Apache-2.0
// Applies the edits that clone and unclone a resource or group.

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/admin/common.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"

namespace duet::admin {

Outcome apply(ClusterConfig& config, const CreateClone& request) {
  const Clone& asked = request.clone;
  if (auto error = taken(config, asked.id, "clone")) return error;
  if (primitives_of(config, asked.child).empty()) return not_found(config, "resource", asked.child);
  const Clone* now = config.clone(asked.id);
  if (now == nullptr) {
    config.clones.push_back(asked);
    return std::nullopt;
  }
  Difference difference;
  if (now->child != asked.child) difference.add("resource", now->child, asked.child, "");
  difference.attributes(now->meta, asked.meta);
  return difference.lines.empty() ? unchanged() : exists(now->id, "duet resource meta " + now->id, difference);
}

Outcome apply(ClusterConfig& config, const RemoveClone& request) {
  const Clone* found = config.clone(request.id);
  if (found == nullptr) return not_found(config, "clone", request.id);
  const Clone clone = *found;
  const std::vector<ObjectId> members = primitives_of(config, clone.child);
  const auto is_inside = [&](const ObjectId& id) {
    return id == clone.id || id == clone.child || std::ranges::contains(members, id);
  };
  // Delete the constraints on a role, because only a clone has roles. The other constraints pass to the resource.
  const auto has_role = [&](const auto& item) {
    return is_inside(item.resource) && item.role != ResourceRole::started;
  };
  std::erase_if(config.locations, has_role);
  std::erase_if(config.rules, has_role);
  std::erase_if(config.colocations, [&](const ColocationConstraint& item) {
    return has_role(item) || (is_inside(item.with) && item.with_role != ResourceRole::started);
  });
  std::erase_if(config.orders, [&](const OrderConstraint& item) {
    return (is_inside(item.first) && item.first_action >= OrderAction::promote) ||
           (is_inside(item.then) && item.then_action >= OrderAction::promote);
  });
  const auto rename = [&](ObjectId& id) {
    if (id == clone.id) id = clone.child;
  };
  for (LocationConstraint& item : config.locations) rename(item.resource);
  for (LocationRule& item : config.rules) rename(item.resource);
  for (ColocationConstraint& item : config.colocations) {
    rename(item.resource);
    rename(item.with);
  }
  for (OrderConstraint& item : config.orders) {
    rename(item.first);
    rename(item.then);
  }
  std::erase(config.clones, clone);
  return std::nullopt;
}

}  // namespace duet::admin

namespace duet {

std::optional<Error> clone_obstacle(const ClusterConfig& before, const ClusterState& state,
                                    const ClusterConfig& after) {
  for (const Clone& clone : before.clones) {
    const CloneOptions was = clone_options(before, clone);
    for (const ObjectId& id : primitives_of(before, clone.child)) {
      const auto resource = state.resources.find(id);
      if (resource == state.resources.end() || after.primitive(id) == nullptr) continue;
      const auto copies =
          std::ranges::count_if(resource->second.on, [](const auto& item) { return item.second.may_run.has_value(); });
      const auto now = clone_options(after, id);
      const std::string fix = formatted("duet resource disable {} --wait", clone.id);
      // Promotable agents refuse even a stop without the options that they need, and a failed stop fences the node.
      if (copies > 0 && was.promotable && (!now || !now->promotable || (was.notify && !now->notify))) {
        return Error{Errc::refused, formatted("'{}' is running as a promotable clone", id),
                     "its agent may need that, and notify, to stop it", fix};
      }
      const auto is_promoted = [](const auto& item) { return item.second.promotion == Promotion::promoted; };
      if (was.promoted_max > 1 && now && now->promoted_max == 1 &&
          std::ranges::all_of(resource->second.on, is_promoted)) {
        return Error{Errc::refused, formatted("'{}' is promoted on both nodes", id),
                     "with promoted-max=1 both would be demoted",
                     formatted("duet resource ban {} NODE --promoted --wait", clone.id)};
      }
      if (copies > 1 && !now) {
        return Error{Errc::refused, formatted("'{}' is running on both nodes", id), "only a clone may do that",
                     formatted("duet resource meta {} clone-max=1 --wait", clone.id)};
      }
    }
  }
  return std::nullopt;
}

}  // namespace duet

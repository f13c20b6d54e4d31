// SPDX-License-Identifier: Apache-2.0
// See group_order.hpp.
#include "core/model/config/group_order.hpp"

#include <algorithm>
#include <set>

#include "core/base/text.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/without_effect.hpp"

namespace duet {

bool is_ordered(const Group& group) {
  const auto found = group.meta.find(members_ordered_name);
  return found == group.meta.end() || parse_bool(found->second).value_or(true);
}

std::vector<ObjectId> chained_members(const ClusterConfig& config, const Group& group) {
  std::vector<ObjectId> members = group.members;
  if (is_ordered(group)) return members;
  std::set<std::string_view> disabled;
  for (const Primitive& primitive : config.primitives) {
    const auto role = primitive.meta.find(target_role_name);
    if (role != primitive.meta.end() && ascii_lower(role->second) == "stopped") disabled.insert(primitive.id);
  }
  std::stable_partition(members.begin(), members.end(), [&](const ObjectId& id) { return !disabled.contains(id); });
  return members;
}

Attributes with_member_order(Attributes typed) {
  if (const auto found = typed.find("ordered"); found != typed.end())
    typed.emplace(members_ordered_name, found->second);
  return typed;
}

Attributes typed_meta(const Group& group) {
  Attributes meta = group.meta;
  if (meta.contains("ordered")) meta.emplace(members_ordered_name, "");
  return meta;
}

bool is_implied_by_group(const ClusterConfig& config, const OrderConstraint& order) {
  if (!repeats_group(config, order)) return false;
  const Group* group = config.group(order.first);
  return is_ordered(group != nullptr ? *group : *config.group(order.then));
}

}  // namespace duet

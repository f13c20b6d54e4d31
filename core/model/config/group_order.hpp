// SPDX-License-Identifier: Apache-2.0
// Whether the members of a group start one after the other. Earlier versions stored Pacemaker's `ordered` on a group
// without effect, and an upgrade must not bring it into effect. The setting that counts therefore has another name.
#pragma once

#include "core/model/config/config.hpp"

namespace duet {

inline constexpr const char* members_ordered_name = "members-ordered";

/// Only the group's own setting counts.
[[nodiscard]] bool is_ordered(const Group& group);
/// A member runs only where those before it in this list do. In a group without order the disabled ones come last, so
/// that they stop no other member.
[[nodiscard]] std::vector<ObjectId> chained_members(const ClusterConfig& config, const Group& group);

/// The meta attributes to store for a group, given those that are typed or imported: `ordered` sets both names.
[[nodiscard]] Attributes with_member_order(Attributes typed);
/// The meta attributes to type in order to get the stored ones.
[[nodiscard]] Attributes typed_meta(const Group& group);

/// Whether the order of a group's members makes the constraint needless.
[[nodiscard]] bool is_implied_by_group(const ClusterConfig& config, const OrderConstraint& order);

}  // namespace duet

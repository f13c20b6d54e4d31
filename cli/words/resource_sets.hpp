// SPDX-License-Identifier: Apache-2.0
// Expands resource sets into pairwise constraints.
#pragma once

#include <vector>

#include "core/model/config/config.hpp"

namespace duet::cli {

struct ResourceSet {
  std::vector<ObjectId> members;  ///< not empty if `sequential`
  bool sequential = true;
  OrderAction action = OrderAction::start;
  ResourceRole role = ResourceRole::started;
};

/// Each returned constraint is a copy of `common` with two members and their actions or roles filled in.
[[nodiscard]] std::vector<OrderConstraint> order_pairs(const std::vector<ResourceSet>& sets,
                                                       const OrderConstraint& common);
[[nodiscard]] std::vector<ColocationConstraint> colocation_pairs(const std::vector<ResourceSet>& sets,
                                                                 const ColocationConstraint& common);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// See resource_sets.hpp.
#include "cli/words/resource_sets.hpp"

namespace duet::cli {

namespace {

// The members through which a set is tied to a neighbouring one.
std::vector<ObjectId> head_of(const ResourceSet& set) {
  return set.sequential ? std::vector{set.members.front()} : set.members;
}
std::vector<ObjectId> tail_of(const ResourceSet& set) {
  return set.sequential ? std::vector{set.members.back()} : set.members;
}

}  // namespace

std::vector<OrderConstraint> order_pairs(const std::vector<ResourceSet>& sets, const OrderConstraint& common) {
  std::vector<OrderConstraint> pairs;
  const auto add = [&](const ObjectId& first, OrderAction first_action, const ObjectId& then, OrderAction then_action) {
    pairs.push_back({common.id, first, then, first_action, then_action, common.kind, common.symmetrical});
  };
  const ResourceSet* previous = nullptr;
  for (const ResourceSet& set : sets) {
    if (previous != nullptr) {
      for (const ObjectId& first : tail_of(*previous)) {
        for (const ObjectId& then : head_of(set)) add(first, previous->action, then, set.action);
      }
    }
    const bool all_pairs = common.kind == OrderKind::serialize;
    for (std::size_t k = 1; k < set.members.size() && (set.sequential || all_pairs); ++k) {
      for (std::size_t j = all_pairs ? 0 : k - 1; j < k; ++j) {
        add(set.members[j], set.action, set.members[k], set.action);
      }
    }
    previous = &set;
  }
  return pairs;
}

// As in Pacemaker, a member is colocated with the previous member, but a set with the next set.
std::vector<ColocationConstraint> colocation_pairs(const std::vector<ResourceSet>& sets,
                                                   const ColocationConstraint& common) {
  std::vector<ColocationConstraint> pairs;
  const ResourceSet* previous = nullptr;
  for (const ResourceSet& set : sets) {
    if (previous != nullptr) {
      for (const ObjectId& follower : head_of(*previous)) {
        for (const ObjectId& leader : tail_of(set)) {
          pairs.push_back({common.id, follower, leader, common.score, previous->role, set.role});
        }
      }
    }
    for (std::size_t k = 1; k < set.members.size() && set.sequential; ++k) {
      for (std::size_t j = common.score < Score{0} ? 0 : k - 1; j < k; ++j) {
        pairs.push_back({common.id, set.members[k], set.members[j], common.score, set.role, set.role});
      }
    }
    previous = &set;
  }
  return pairs;
}

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// See ties.hpp.
#include "core/model/config/ties.hpp"

#include <map>
#include <ranges>

#include "core/model/config/clone.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"

namespace duet {

namespace {

/// An undirected graph of ids, in which groups and clones are tied to what they contain.
class TieGraph {
 public:
  explicit TieGraph(const ClusterConfig& config) {
    for (const Primitive& primitive : config.primitives) primitives_.insert(primitive.id);
    for (const Clone& clone : config.clones) tie(clone.id, clone.child);
    for (const Group& group : config.groups) {
      for (const ObjectId& member : group.members) tie(group.id, member);
    }
  }

  void tie(std::string_view one, std::string_view other) {
    neighbours_[one].push_back(other);
    neighbours_[other].push_back(one);
  }

  std::set<ObjectId> primitives_from(std::vector<std::string_view> queue) {
    std::set<std::string_view> met{queue.begin(), queue.end()};
    for (std::size_t k = 0; k < queue.size(); ++k) {
      for (const std::string_view next : neighbours_[queue[k]]) {
        if (met.insert(next).second) queue.push_back(next);
      }
    }
    std::set<ObjectId> found;
    for (const std::string_view id : met) {
      if (primitives_.contains(id)) found.emplace(id);
    }
    return found;
  }

 private:
  std::set<std::string_view> primitives_;
  std::map<std::string_view, std::vector<std::string_view>> neighbours_;
};

bool is_on_one_node(const ClusterConfig& config, const ObjectId& id, ResourceRole role) {
  const auto clone = clone_options(config, id);
  return !clone || clone->max < 2 || (role == ResourceRole::promoted && clone->promoted_max < 2);
}

/// Calls `visit` for each item that `others` lacks or has in another form.
template <class Item, class Visit>
void each_difference(const std::vector<Item>& items, const std::vector<Item>& others, Visit visit) {
  std::map<std::string_view, const Item*> by_id;
  for (const Item& other : others) by_id.emplace(other.id, &other);
  for (const Item& item : items) {
    const auto same = by_id.find(item.id);
    if (same == by_id.end() || !(*same->second == item)) visit(item);
  }
}

std::set<ObjectId> related_to_differences(const ClusterConfig& one, const ClusterConfig& other) {
  std::vector<ObjectId> ids;
  const auto itself = [&](const auto& item) { ids.push_back(item.id); };
  const auto its_resource = [&](const auto& item) { ids.push_back(item.resource); };
  each_difference(one.primitives, other.primitives, itself);
  each_difference(one.groups, other.groups, itself);
  each_difference(one.clones, other.clones, itself);
  each_difference(one.locations, other.locations, its_resource);
  each_difference(one.rules, other.rules, its_resource);
  each_difference(one.colocations, other.colocations, its_resource);
  each_difference(one.orders, other.orders, [&](const OrderConstraint& order) { ids.push_back(order.then); });
  return related_primitives(one, ids);
}

/// Returns the resources that are ordered after any resource in `firsts`, directly or indirectly. The order within an
/// ordered group always applies; an order constraint applies only if the predicate `counts` returns true for it.
std::set<ObjectId> ordered_after(const ClusterConfig& config, std::vector<ObjectId> firsts,
                                 bool (*counts)(const OrderConstraint&)) {
  std::multimap<ObjectId, ObjectId> next;
  for (const Group& group : config.groups) {
    if (!is_ordered(group)) continue;
    for (std::size_t i = 1; i < group.members.size(); ++i) next.emplace(group.members[i - 1], group.members[i]);
  }
  for (const OrderConstraint& order : config.orders) {
    if (!counts(order)) continue;
    if (is_implied_by_group(config, order)) continue;
    const std::vector<ObjectId> thens = primitives_of(config, order.then);
    for (const ObjectId& first : primitives_of(config, order.first)) {
      for (const ObjectId& then : thens) {
        if (first != then) next.emplace(first, then);
      }
    }
  }
  std::set<ObjectId> followers;
  while (!firsts.empty()) {
    const auto [begin, end] = next.equal_range(firsts.back());
    firsts.pop_back();
    for (auto edge = begin; edge != end; ++edge) {
      if (followers.insert(edge->second).second) firsts.push_back(edge->second);
    }
  }
  return followers;
}

TieGraph graph_of_shared_nodes(const ClusterConfig& config) {
  TieGraph graph{config};
  for (const ColocationConstraint& item : config.colocations) {
    if (item.score.is_infinity() && is_on_one_node(config, item.resource, item.role) &&
        is_on_one_node(config, item.with, item.with_role))
      graph.tie(item.resource, item.with);
  }
  return graph;
}

}  // namespace

std::set<ObjectId> moving_together(const ClusterConfig& config, const ObjectId& id) {
  return graph_of_shared_nodes(config).primitives_from({id});
}

std::vector<std::set<ObjectId>> sets_moving_together(const ClusterConfig& config, const std::vector<ObjectId>& ids) {
  TieGraph graph = graph_of_shared_nodes(config);
  std::vector<std::set<ObjectId>> sets;
  std::set<ObjectId> met;
  for (const ObjectId& id : ids) {
    if (!met.contains(id)) met.insert_range(sets.emplace_back(graph.primitives_from({id})));
  }
  return sets;
}

std::set<ObjectId> related_primitives(const ClusterConfig& config, const std::vector<ObjectId>& ids) {
  TieGraph graph{config};
  for (const ColocationConstraint& item : config.colocations) graph.tie(item.resource, item.with);
  for (const OrderConstraint& item : config.orders) graph.tie(item.first, item.then);
  return graph.primitives_from({ids.begin(), ids.end()});
}

std::vector<std::set<ObjectId>> bound_primitives(const ClusterConfig& config, const std::vector<ObjectId>& ids) {
  TieGraph graph{config};
  for (const ColocationConstraint& item : config.colocations) {
    if (item.score.is_infinity()) graph.tie(item.resource, item.with);
  }
  for (const OrderConstraint& item : config.orders) {
    if (item.kind == OrderKind::mandatory) graph.tie(item.first, item.then);
  }
  return {std::from_range,
          ids | std::views::transform([&](const ObjectId& id) { return graph.primitives_from({id}); })};
}

std::optional<std::set<ObjectId>> affected_primitives(const ClusterConfig& before, const ClusterConfig& after) {
  if (before.nodes != after.nodes || before.properties != after.properties || before.devices != after.devices ||
      before.levels != after.levels || before.resource_defaults != after.resource_defaults ||
      before.operation_defaults != after.operation_defaults) {
    return std::nullopt;
  }
  std::set<ObjectId> affected = related_to_differences(before, after);
  std::erase_if(affected, [&](const ObjectId& id) { return after.primitive(id) == nullptr; });
  affected.merge(related_to_differences(after, before));
  return affected;
}

std::set<ObjectId> starting_after(const ClusterConfig& config, std::vector<ObjectId> firsts) {
  return ordered_after(config, std::move(firsts), [](const OrderConstraint&) { return true; });
}

std::set<ObjectId> stopping_before(const ClusterConfig& config, const ObjectId& id) {
  return ordered_after(config, {id}, [](const OrderConstraint& order) {
    return order.kind == OrderKind::mandatory && order.symmetrical;
  });
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Cycles: of what must start before what, and of what is placed before what. A group counts with its member chain, so
// that a constraint between members which is against their order is found too.

#include <algorithm>
#include <map>
#include <set>

#include "core/base/format.hpp"
#include "core/model/options/without_effect.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet::validation {

namespace {

using Edges = std::map<std::string_view, std::set<std::string_view>>;

class Graph {
 public:
  Graph() = default;
  /// With the chains of members.
  explicit Graph(const ClusterConfig& config) {
    for (const Group& group : config.groups) {
      if (group.members.empty()) continue;
      groups_[group.id] = &group;
      for (std::size_t i = 1; i < group.members.size(); ++i) edges_[group.members[i - 1]].insert(group.members[i]);
    }
  }

  /// `before` comes before `after`; a group comes as a whole: its last member before the other's first.
  void add(std::string_view before, std::string_view after) { edges_[last(before)].insert(first(after)); }

  /// The ids of one cycle, the first one repeated at the end; empty if there is none.
  [[nodiscard]] std::vector<std::string_view> cycle() const {
    std::set<std::string_view> done;
    for (const auto& [start, unused] : edges_) {
      std::vector<std::string_view> path;
      if (walk(start, done, path)) return path;
    }
    return {};
  }

  /// Whether `to` is `from` or comes after it.
  [[nodiscard]] bool reaches(std::string_view from, std::string_view to) const {
    std::set<std::string_view> seen{first(from)};
    std::vector<std::string_view> waiting{first(from)};
    while (!waiting.empty()) {
      const auto targets = edges_.find(waiting.back());
      waiting.pop_back();
      if (targets == edges_.end()) continue;
      for (const std::string_view next : targets->second) {
        if (seen.insert(next).second) waiting.push_back(next);
      }
    }
    return seen.contains(last(to));
  }

 private:
  struct Frame {
    std::string_view at;
    std::set<std::string_view>::const_iterator next;
  };

  [[nodiscard]] std::string_view first(std::string_view id) const {
    const auto it = groups_.find(id);
    return it == groups_.end() ? id : std::string_view{it->second->members.front()};
  }
  [[nodiscard]] std::string_view last(std::string_view id) const {
    const auto it = groups_.find(id);
    return it == groups_.end() ? id : std::string_view{it->second->members.back()};
  }

  /// Depth first without recursion: a chain may be 1,000 long. True: `path` is a cycle.
  bool walk(std::string_view start, std::set<std::string_view>& done, std::vector<std::string_view>& path) const {
    static const std::set<std::string_view> none;
    const auto targets = [&](std::string_view id) -> const std::set<std::string_view>& {
      const auto it = edges_.find(id);
      return it == edges_.end() ? none : it->second;
    };
    if (done.contains(start)) return false;
    std::vector<Frame> stack{{start, targets(start).begin()}};
    std::set<std::string_view> open{start};
    while (!stack.empty()) {
      Frame& top = stack.back();
      if (top.next == targets(top.at).end()) {
        done.insert(top.at);
        open.erase(top.at);
        stack.pop_back();
        continue;
      }
      const std::string_view next = *top.next++;
      if (open.contains(next)) {
        const auto from = std::find_if(stack.begin(), stack.end(), [&](const Frame& f) { return f.at == next; });
        for (auto it = from; it != stack.end(); ++it) path.push_back(it->at);
        path.push_back(next);
        return true;
      }
      if (done.contains(next)) continue;
      open.insert(next);
      stack.push_back({next, targets(next).begin()});
    }
    return false;
  }

  std::map<std::string_view, const Group*> groups_;
  Edges edges_;
};

/// A clone and its child are one vertex, and so are its roles: promotion follows the start of the same instance.
std::string_view without_clone(const ClusterConfig& config, const ObjectId& id) {
  const Clone* clone = config.clone(id);
  return clone != nullptr ? clone->child : id;
}

bool brings_up(OrderAction action) {
  return action == OrderAction::start || action == OrderAction::promote;
}

std::string chain(const std::vector<std::string_view>& ids, std::string_view arrow) {
  std::string text;
  for (const std::string_view id : ids) {
    if (!text.empty()) text += arrow;
    text += id;
  }
  return text;
}

void check_orders(const ClusterConfig& config, Findings& out) {
  Graph graph{config};
  for (const OrderConstraint& order : config.orders) {
    // "Never at the same time" has no direction, and a start that waits for a stop cannot be followed as a chain.
    if (order.kind == OrderKind::serialize || brings_up(order.first_action) != brings_up(order.then_action)) continue;
    if (order.first == order.then || repeats_group(config, order)) continue;
    const std::string_view first = without_clone(config, order.first);
    const std::string_view then = without_clone(config, order.then);
    if (brings_up(order.first_action)) {
      graph.add(first, then);
    } else if (order.symmetrical || order.first_action == order.then_action) {
      // One-way orders in both directions are usual with roles: promote, then start; demote, then stop.
      graph.add(then, first);
    }
  }
  const auto cycle = graph.cycle();
  if (cycle.empty()) return;
  error(
      out, cycle.front(),
      formatted("these order constraints form a cycle, so the resources would never start: {}", chain(cycle, " then ")),
      "remove one of the order constraints: duet constraint order");
}

void check_colocations(const ClusterConfig& config, Findings& out) {
  Graph graph{config};
  Graph units;  // a group is placed as a whole
  const auto unit = [&](const ObjectId& id) {
    const Group* group = config.group_of(id);
    return group != nullptr ? std::string_view{group->id} : without_clone(config, id);
  };
  std::map<std::pair<std::string_view, std::string_view>, const ColocationConstraint*> pairs;
  for (const ColocationConstraint& item : config.colocations) {
    if (item.resource == item.with || repeats_group(config, item)) continue;
    graph.add(without_clone(config, item.with), without_clone(config, item.resource));
    if (unit(item.with) != unit(item.resource)) units.add(unit(item.with), unit(item.resource));
    const auto [known, fresh] =
        pairs.emplace(std::pair{std::string_view{item.resource}, std::string_view{item.with}}, &item);
    const bool same_roles = known->second->role == item.role && known->second->with_role == item.with_role;
    const bool clash = !fresh && same_roles &&
                       ((known->second->score.is_infinity() && item.score.is_minus_infinity()) ||
                        (known->second->score.is_minus_infinity() && item.score.is_infinity()));
    if (clash) {
      error(out, item.id,
            formatted("{} and {} contradict each other: {} is both colocated and anti-colocated with {}",
                      known->second->id, item.id, item.resource, item.with));
    }
    const Group* group = config.group_of(item.resource);
    if (group != nullptr && group == config.group_of(item.with) && item.score.is_minus_infinity()) {
      error(out, item.id, formatted("{} keeps two members of group {} apart", item.id, group->id));
    }
  }
  auto cycle = graph.cycle();
  if (cycle.empty()) cycle = units.cycle();
  if (cycle.empty()) return;
  error(out, cycle.front(),
        formatted("these colocation constraints form a cycle: {}", chain({cycle.rbegin(), cycle.rend()}, " with ")),
        "remove one of the colocation constraints: duet constraint colocation");
}

/// An agent scores its instance once that runs, so an instance that needs the promoted role waits for itself. This is
/// no error, because a stored score or a constraint on the role ends the wait.
void check_promotions(const ClusterConfig& config, Findings& out) {
  if (config.clones.empty()) return;
  struct NeedsRole {
    std::string_view constraint;
    std::string_view clone;
    std::string_view resource;
  };
  Graph needs{config};
  std::vector<NeedsRole> of_role;
  const auto add = [&](const ObjectId& constraint, const ObjectId& base, const ObjectId& dependent, bool promoted) {
    needs.add(without_clone(config, base), without_clone(config, dependent));
    if (promoted) of_role.push_back({constraint, without_clone(config, base), without_clone(config, dependent)});
  };
  for (const ColocationConstraint& item : config.colocations) {
    if (!item.score.is_infinity() || item.role != ResourceRole::started) continue;
    add(item.id, item.with, item.resource, item.with_role == ResourceRole::promoted);
  }
  for (const OrderConstraint& item : config.orders) {
    if (item.kind != OrderKind::mandatory || !brings_up(item.first_action)) continue;
    if (item.then_action != OrderAction::start) continue;
    add(item.id, item.first, item.then, item.first_action == OrderAction::promote);
  }
  for (const NeedsRole& each : of_role) {
    if (!needs.reaches(each.resource, each.clone)) continue;
    warning(out, each.constraint,
            formatted("{0} needs the promoted {1} ({2}), and {1} needs {0} to start: without a stored promotion "
                      "score neither starts",
                      each.resource, each.clone, each.constraint),
            formatted("remove the constraint that makes {} depend on {}: duet constraint", each.clone, each.resource));
  }
}

}  // namespace

void check_graphs(const ClusterConfig& config, Findings& out) {
  check_promotions(config, out);
  check_orders(config, out);
  check_colocations(config, out);
}

}  // namespace duet::validation

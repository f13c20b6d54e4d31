// SPDX-License-Identifier: Apache-2.0
// Resolves groups, clones and constraints to edges between the resources of the scheduler input (Picture).
#include <algorithm>

#include "core/model/config/group_order.hpp"
#include "core/policy/picture.hpp"

namespace duet::policy {

namespace {

OrderAction opposite(OrderAction action) {
  return action == OrderAction::start ? OrderAction::stop : OrderAction::start;
}

/// "stop A then stop B" also means "start B then start A". That orders two starts, but A does not need B.
OrderEdge inverse_of(const OrderEdge& edge) {
  OrderEdge inverse{0, 0, edge.kind, opposite(edge.then_action), opposite(edge.first_action), false, false, true};
  if (inverse.between_starts()) inverse.kind = OrderKind::optional;
  return inverse;
}

bool names_role(OrderAction action) {
  return action == OrderAction::promote || action == OrderAction::demote;
}

/// A promote is the start of the promoted role.
OrderAction as_start_or_stop(OrderAction action) {
  return action == OrderAction::start || action == OrderAction::promote ? OrderAction::start : OrderAction::stop;
}

}  // namespace

std::vector<Chain> Picture::chains(std::string_view id, bool promoted) const {
  if (const Clone* clone = input.config.clone(id)) id = clone->child;
  std::vector<Chain> result;
  const auto add = [&](std::string_view member) {
    const auto first = index_.find(member);
    if (first == index_.end()) return;
    std::size_t chain = 0;
    for (std::size_t i = first->second; i < resources.size() && resources[i].id() == member; ++i) {
      if (resources[i].is_role != promoted) continue;
      if (chain == result.size()) result.emplace_back();
      result[chain++].push_back(i);
    }
  };
  const auto group = members_.find(id);
  if (group == members_.end()) {
    add(id);
  } else {
    std::ranges::for_each(group->second, add);
  }
  return result;
}

void Picture::link_chains(const Chain& firsts, const Chain& thens, OrderEdge edge) {
  // The first member of a group starts first and stops last, so delaying the first action delays the whole group.
  // In a group without order, each member has to wait by itself.
  const std::size_t earliest = edge.then_action == OrderAction::stop ? thens.back() : thens.front();
  for (const std::size_t then : thens) {
    if (then != earliest && !resources[thens.back()].member.beside) continue;
    edge.then = then;
    for (const std::size_t first : firsts) {
      edge.first = first;
      if (first != then) orders.push_back(edge);
    }
  }
}

/// A resource ordered after a clone waits for all starting instances, restarts with the instance on its own node, and
/// needs any one instance to run. Between interleaved clones only the instance on the same node counts.
void Picture::add_order(const std::vector<Chain>& firsts, const std::vector<Chain>& thens, OrderEdge edge) {
  for (std::size_t f = 0; f < firsts.size(); ++f) {
    const Resource& first = resources[firsts[f].front()];
    for (const Chain& chain : thens) {
      const Resource& then = resources[chain.front()];
      const Resource& deciding = edge.then_action == OrderAction::start ? then : first;
      const bool interleaved = first.home && then.home && deciding.clone->interleave;
      const bool meet = !first.home || !then.home || first.home == then.home;
      if (!first.home || !edge.holds_back()) {
        if (meet || !interleaved) link_chains(firsts[f], chain, edge);
        continue;
      }
      OrderEdge sequence = edge;
      sequence.kind = OrderKind::optional;
      if (!interleaved) link_chains(firsts[f], chain, sequence);
      OrderEdge local = edge;
      local.on = first.home;
      const std::size_t added = orders.size();
      if (meet) link_chains(firsts[f], chain, local);
      for (std::size_t k = added; k < orders.size() && !interleaved; ++k) {
        orders[k].substitute = firsts[(f + 1) % firsts.size()][(k - added) % firsts[f].size()];
      }
    }
  }
}

void Picture::add_clone_orders(const Clone& clone) {
  const std::vector<Chain> instances = chains(clone.child, false);
  if (instances.size() == 2 && resources[instances[0].front()].clone->ordered) {
    link_chains(instances[0], instances[1], {.kind = OrderKind::optional});
  }
  for (const Chain& role : chains(clone.child, true)) {
    for (const Chain& chain : instances) {
      const auto home = resources[chain.front()].home;
      if (home && !resources[role.front()].may_be_on(*home)) continue;
      for (std::size_t k = 0; k < chain.size(); ++k) {
        orders.push_back({.first = chain[k], .then = role[k], .on = home});
        resources[role[k]].instances.push_back(chain[k]);
      }
      add_colocation(role, chain, Score::infinity(), nullptr);
    }
  }
}

void Picture::add_orders() {
  for (const Unit& unit : units) {
    const bool ordered = unit.group == nullptr || is_ordered(*unit.group);
    for (std::size_t i = 1; i < unit.members.size(); ++i) {
      if (ordered) {
        orders.push_back({.first = unit.members[i - 1], .then = unit.members[i], .group = true});
      } else {
        resources[unit.members[i]].member.beside = unit.members[i - 1];
      }
    }
  }
  for (const Clone& clone : input.config.clones) add_clone_orders(clone);
  for (const OrderConstraint& item : input.config.orders) {
    if (is_implied_by_group(input.config, item)) continue;
    const OrderEdge edge{.kind = item.kind,
                         .first_action = as_start_or_stop(item.first_action),
                         .then_action = as_start_or_stop(item.then_action),
                         .symmetrical = item.symmetrical};
    const std::vector<Chain> firsts = chains(item.first, names_role(item.first_action));
    const std::vector<Chain> thens = chains(item.then, names_role(item.then_action));
    add_order(firsts, thens, edge);
    // An order between starts has its inverse built in: OrderEdge::pulls_down().
    if (item.symmetrical && !edge.between_starts() && item.kind != OrderKind::serialize) {
      add_order(thens, firsts, inverse_of(edge));
    }
  }
  for (std::size_t i = 0; i < orders.size(); ++i) {
    resources[orders[i].then].before.push_back(i);
    resources[orders[i].first].after.push_back(i);
  }
}

void Picture::add_colocation(const Chain& followers, const Chain& leaders, Score score,
                             const ColocationConstraint* source) {
  // A group is colocated through its first member. A mandatory colocation with a group needs the whole group, so it
  // refers to the last member.
  const std::size_t with = score.is_infinity() ? leaders.back() : leaders.front();
  const auto on = resources[with].home;
  Resource& first = resources[followers.front()];
  if (first.unit == resources[with].unit || (on && !first.may_be_on(*on))) return;
  for (const std::size_t follower : score.is_minus_infinity() ? followers : Chain{}) {
    for (const std::size_t leader : leaders) {
      resources[follower].apart.push_back(leader);
      resources[leader].apart.push_back(follower);
    }
  }
  first.colocations.push_back(colocations.size());
  for (std::size_t k = 1; k < followers.size(); ++k) {
    resources[followers[k]].member.colocations.push_back(colocations.size());
  }
  resources[with].followers.push_back(colocations.size());
  colocations.push_back(
      {followers.front(), with, score, source, {leaders.begin(), std::ranges::find(leaders, with)}, on});
}

void Picture::add_colocations() {
  for (const ColocationConstraint& item : input.config.colocations) {
    for (const Chain& followers : chains(item.resource, item.role == ResourceRole::promoted)) {
      for (const Chain& leaders : chains(item.with, item.with_role == ResourceRole::promoted)) {
        add_colocation(followers, leaders, item.score, &item);
      }
      if (item.with_role != ResourceRole::unpromoted) continue;
      // Colocation with the unpromoted role: the score applies to an instance, and its negative to the promoted role.
      for (const Chain& leaders : chains(item.with, true)) add_colocation(followers, leaders, -item.score, &item);
    }
  }
}

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// Builds the indexes. Objects that the state does not know count as empty: nothing is known of them.
#include "core/policy/picture.hpp"

#include <algorithm>

#include "core/model/fence_cover.hpp"

namespace duet::policy {

namespace {

const NodeState& no_node() {
  static const NodeState empty;
  return empty;
}
const ResourceState& no_resource() {
  static const ResourceState empty;
  return empty;
}
const ResourceOnNode& no_place() {
  static const ResourceOnNode empty;
  return empty;
}

OrderAction opposite(OrderAction action) {
  return action == OrderAction::start ? OrderAction::stop : OrderAction::start;
}

/// "stop A then stop B" also means "start B then start A". That orders two starts, but A does not need B.
OrderEdge inverse_of(const OrderEdge& edge) {
  OrderEdge inverse{0, 0, edge.kind, opposite(edge.then_action), opposite(edge.first_action), false, false, true};
  if (inverse.between_starts()) inverse.kind = OrderKind::optional;
  return inverse;
}

}  // namespace

Picture::Picture(const PolicyInput& from) : input{from}, options{cluster_options(from.config)} {
  if (options.stonith_enabled && duet::fencing_missing(input.config, input.state)) {
    const auto findings = fencing_findings(input.config, input.state);
    fencing_missing = Why{Reason::no_fencing, findings.empty() ? "no fence device" : findings.front().text};
  }
  add_nodes();
  add_resources();
  add_units();
  add_orders();
  add_colocations();
  sort_by_orders();
}

void Picture::add_nodes() {
  for (const Node& node : input.config.nodes) {
    NodeInfo info;
    info.id = node.id;
    info.name = node.name;
    info.options = node_options(node);
    const auto state = input.state.nodes.find(node.id);
    info.state = state == input.state.nodes.end() ? &no_node() : &state->second;
    info.joined = info.state->membership == Membership::joined;
    info.live = info.joined || (info.state->membership == Membership::present && info.state->reported);
    info.maintenance = options.maintenance_mode || info.options.maintenance;
    nodes.push_back(std::move(info));
  }
}

void Picture::add_resources() {
  std::map<std::string_view, const Group*> group_of;
  for (const Group& group : input.config.groups) {
    groups_[group.id] = &group;
    for (const ObjectId& member : group.members) group_of.emplace(member, &group);
  }
  std::map<std::string_view, std::vector<const LocationConstraint*>> locations;
  for (const LocationConstraint& item : input.config.locations) locations[item.resource].push_back(&item);

  resources.reserve(input.config.primitives.size());
  for (const Primitive& primitive : input.config.primitives) {
    Resource resource;
    resource.primitive = &primitive;
    const auto group = group_of.find(primitive.id);
    resource.group = group == group_of.end() ? nullptr : group->second;
    resource.options = resource_options(input.config, options, primitive, resource.group);
    resource.unmanaged = options.maintenance_mode || !resource.options.managed || resource.options.maintenance;
    const auto state = input.state.resources.find(primitive.id);
    resource.state = state == input.state.resources.end() ? &no_resource() : &state->second;
    for (const NodeInfo& node : nodes) {
      const auto place = resource.state->on.find(node.id);
      resource.on.push_back(place == resource.state->on.end() ? &no_place() : &place->second);
    }
    const auto own = locations.find(primitive.id);
    if (own != locations.end()) resource.locations = own->second;
    if (resource.group != nullptr) {
      const auto shared = locations.find(resource.group->id);
      if (shared != locations.end()) {
        resource.locations.insert(resource.locations.end(), shared->second.begin(), shared->second.end());
      }
    }
    index_[primitive.id] = resources.size();
    resources.push_back(std::move(resource));
  }
}

void Picture::add_units() {
  std::map<const Group*, std::size_t> unit_of;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    Resource& resource = resources[i];
    if (resource.group == nullptr) {
      resource.unit = units.size();
      units.push_back({nullptr, {i}});
      continue;
    }
    const auto [unit, fresh] = unit_of.emplace(resource.group, units.size());
    if (fresh) units.push_back({resource.group, members(resource.group->id)});
    resource.unit = unit->second;
  }
}

std::vector<std::size_t> Picture::members(std::string_view id) const {
  std::vector<std::size_t> result;
  const auto group = groups_.find(id);
  if (group != groups_.end()) {
    for (const ObjectId& member : group->second->members) {
      const auto it = index_.find(member);
      if (it != index_.end()) result.push_back(it->second);
    }
  } else if (const auto it = index_.find(id); it != index_.end()) {
    result.push_back(it->second);
  }
  return result;
}

void Picture::add_order(std::string_view first_id, std::string_view then_id, OrderEdge edge) {
  // The first member of a group starts first and stops last: what waits for it waits for the whole group.
  const auto thens = members(then_id);
  if (thens.empty()) return;
  edge.then = edge.then_action == OrderAction::stop ? thens.back() : thens.front();
  for (const std::size_t first : members(first_id)) {
    edge.first = first;
    if (first != edge.then) orders.push_back(edge);
  }
}

void Picture::add_orders() {
  for (const Unit& unit : units) {
    for (std::size_t i = 1; i < unit.members.size(); ++i) {
      OrderEdge edge;
      edge.first = unit.members[i - 1];
      edge.then = unit.members[i];
      edge.group = true;
      orders.push_back(edge);
    }
  }
  for (const OrderConstraint& item : input.config.orders) {
    const OrderEdge edge{0, 0, item.kind, item.first_action, item.then_action, item.symmetrical, false};
    add_order(item.first, item.then, edge);
    // An order between starts has its inverse built in: OrderEdge::pulls_down().
    if (item.symmetrical && !edge.between_starts() && item.kind != OrderKind::serialize) {
      add_order(item.then, item.first, inverse_of(edge));
    }
  }
  for (std::size_t i = 0; i < orders.size(); ++i) {
    resources[orders[i].then].before.push_back(i);
    resources[orders[i].first].after.push_back(i);
  }
}

void Picture::add_colocations() {
  for (const ColocationConstraint& item : input.config.colocations) {
    const auto followers = members(item.resource);
    const auto leaders = members(item.with);
    if (followers.empty() || leaders.empty()) continue;
    // A group follows by its first member; whoever must be with a group must be with all of it, hence with its last.
    const std::size_t with = item.score.is_infinity() ? leaders.back() : leaders.front();
    if (resources[followers.front()].unit == resources[with].unit) continue;
    for (const std::size_t follower : item.score.is_minus_infinity() ? followers : std::vector<std::size_t>{}) {
      for (const std::size_t leader : leaders) {
        resources[follower].apart.push_back(leader);
        resources[leader].apart.push_back(follower);
      }
    }
    resources[followers.front()].colocations.push_back(colocations.size());
    for (std::size_t k = 1; k < followers.size(); ++k)
      resources[followers[k]].group_colocations.push_back(colocations.size());
    resources[with].followers.push_back(colocations.size());
    colocations.push_back(
        {followers.front(), with, item.score, &item, {leaders.begin(), std::ranges::find(leaders, with)}});
  }
}

// Kahn's algorithm, in rounds by index so that the order is stable. What is left in a cycle (refused by validation)
// goes to the end in configuration order.
void Picture::sort_by_orders() {
  std::vector<std::size_t> waiting(resources.size(), 0);
  const auto counts = [&](const OrderEdge& edge) {
    return edge.kind != OrderKind::serialize && edge.first_action == edge.then_action;
  };
  const auto source = [](const OrderEdge& edge) {
    return edge.first_action == OrderAction::start ? edge.first : edge.then;
  };
  std::vector<std::vector<std::size_t>> targets(resources.size());
  for (const OrderEdge& edge : orders) {
    if (!counts(edge)) continue;
    const std::size_t target = source(edge) == edge.first ? edge.then : edge.first;
    targets[source(edge)].push_back(target);
    ++waiting[target];
  }
  std::vector<bool> done(resources.size(), false);
  const auto visit = [&](std::size_t start) {
    std::vector<std::size_t> stack{start};
    while (!stack.empty()) {
      const std::size_t at = stack.back();
      stack.pop_back();
      done[at] = true;
      start_order.push_back(at);
      for (auto it = targets[at].rbegin(); it != targets[at].rend(); ++it) {
        if (--waiting[*it] == 0 && !done[*it]) stack.push_back(*it);
      }
    }
  };
  for (std::size_t i = 0; i < resources.size(); ++i) {
    if (waiting[i] == 0 && !done[i]) visit(i);
  }
  for (std::size_t i = 0; i < resources.size(); ++i) {
    if (!done[i]) start_order.push_back(i);
  }
}

std::optional<std::size_t> Picture::node_index(NodeId id) const {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].id == id) return i;
  }
  return std::nullopt;
}

bool Picture::held_by_quorum() const {
  return !input.quorate && options.no_quorum_policy == NoQuorumPolicy::freeze;
}

}  // namespace duet::policy

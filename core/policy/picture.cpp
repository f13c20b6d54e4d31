// SPDX-License-Identifier: Apache-2.0
// Builds the indexes. Objects that the state does not know count as empty: nothing is known of them.
#include "core/policy/picture.hpp"

#include <algorithm>
#include <tuple>

#include "core/model/config/fence_cover.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/policy/instances.hpp"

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

}  // namespace

Picture::Picture(const PolicyInput& from) : input{from}, options{cluster_options(from.config)} {
  if (options.stonith_enabled && duet::fencing_missing(input.config, input.state)) {
    const auto findings = fencing_findings(input.config, input.state);
    fencing_missing = Why{Reason::no_fencing, findings.empty() ? "no fence device" : findings.front().text};
    stateless = stateless_primitives(input.config);
  }
  add_nodes();
  resolve_rules();
  add_resources();
  add_units();
  add_orders();
  add_colocations();
  // One-way orders may ask for the same sequence of starts and of stops: promote, then start; demote, then stop.
  if (!sort_by_orders(true)) sort_by_orders(false);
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
    info.health = node_health(input.config, input.state, node);
    nodes.push_back(std::move(info));
  }
}

void Picture::resolve_rules() {
  for (const LocationRule& item : input.config.rules) {
    const auto rule = parse_rule(item.expression);
    for (const Node& node : input.config.nodes) {
      const auto attribute = [&](std::string_view name) {
        return node_attribute(input.config, input.state, node, name);
      };
      if (!rule || !holds(*rule, attribute)) continue;
      Score score = item.score;
      if (!item.score_attribute.empty()) {
        // As in Pacemaker, a node without the attribute is banned, and a value that is no score counts as 0.
        const auto text = attribute(item.score_attribute);
        score = text ? attribute_score(input.config, *text) : Score::minus_infinity();
      }
      from_rules_.push_back({item.id, item.resource, node.id, score, Duration{0}, item.role});
    }
  }
}

void Picture::add_resources() {
  std::map<std::string_view, const Group*> group_of;
  for (const Group& group : input.config.groups) {
    members_[group.id] = chained_members(input.config, group);
    for (const ObjectId& member : group.members) group_of.emplace(member, &group);
  }
  std::map<std::string_view, const Clone*> clone_of;
  for (const Clone& clone : input.config.clones) clone_of.emplace(clone.child, &clone);
  std::map<std::string_view, std::vector<const LocationConstraint*>> locations;
  for (const LocationConstraint& item : input.config.locations) locations[item.resource].push_back(&item);
  for (const LocationConstraint& item : from_rules_) locations[item.resource].push_back(&item);

  resources.reserve(input.config.primitives.size());
  for (const Primitive& primitive : input.config.primitives) {
    Resource resource;
    resource.primitive = &primitive;
    const auto group = group_of.find(primitive.id);
    resource.group = group == group_of.end() ? nullptr : group->second;
    resource.member.leads = resource.group == nullptr || members_.at(resource.group->id).front() == primitive.id;
    resource.options = resource_options(input.config, options, primitive, resource.group);
    resource.unmanaged = options.maintenance_mode || !resource.options.managed || resource.options.maintenance;
    const auto state = input.state.resources.find(primitive.id);
    resource.state = resource.actual = state == input.state.resources.end() ? &no_resource() : &state->second;
    if (resource.state->is_taken_over()) resource.options.multiple_active = MultipleActive::stop_unexpected;
    const auto add_locations = [&](std::string_view id) {
      const auto found = locations.find(id);
      if (found != locations.end()) resource.locations.append_range(found->second);
    };
    add_locations(primitive.id);
    if (resource.group != nullptr) add_locations(resource.group->id);
    index_[primitive.id] = resources.size();
    const auto clone = clone_of.find(resource.group != nullptr ? resource.group->id : primitive.id);
    if (clone == clone_of.end()) {
      add_resource(std::move(resource));
      continue;
    }
    add_locations(clone->second->id);
    resource.clone = clone_options(input.config, *clone->second);
    add_instances(resource);
  }
}

void Picture::add_instances(const Resource& whole) {
  for (const bool is_role : {false, true}) {
    if (is_role && !whole.clone->promotable) break;
    // A single instance or role is exclusive, like a primitive.
    const bool on_each_node = whole.clone->max > 1 && (!is_role || whole.clone->promoted_max > 1);
    for (std::size_t n = 0; n < (on_each_node ? nodes.size() : 1); ++n) {
      Resource resource = whole;
      resource.is_role = is_role;
      if (on_each_node) resource.home = n;
      const auto home = on_each_node ? std::optional{nodes[n].id} : std::nullopt;
      resource.state = &views_.emplace_back(is_role ? promoted_view(*whole.actual, home)
                                                    : instance_view(*whole.actual, home, whole.clone->promotable));
      std::erase_if(resource.locations,
                    [&](const LocationConstraint* item) { return (item->role == ResourceRole::promoted) != is_role; });
      // Two promoted instances are both demoted. A second instance is left over from a higher clone-max.
      resource.options.multiple_active = is_role ? MultipleActive::stop_start : MultipleActive::stop_unexpected;
      if (is_role) {
        resource.options.stickiness = Score{};
        resource.role_name = "the promoted " + whole.id();
      }
      add_resource(std::move(resource));
    }
  }
}

void Picture::add_resource(Resource resource) {
  for (const NodeInfo& node : nodes) {
    const auto place = resource.state->on.find(node.id);
    resource.on.push_back(place == resource.state->on.end() ? &no_place() : &place->second);
  }
  resources.push_back(std::move(resource));
}

void Picture::add_units() {
  std::map<std::tuple<const Group*, bool, std::optional<std::size_t>>, std::size_t> unit_of;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    Resource& resource = resources[i];
    if (resource.group == nullptr) {
      resource.unit = units.size();
      units.push_back({nullptr, {i}});
      continue;
    }
    const auto [unit, fresh] = unit_of.try_emplace({resource.group, resource.is_role, resource.home}, units.size());
    if (fresh)
      units.push_back({resource.group, chains(resource.group->id, resource.is_role).at(resource.home.value_or(0))});
    resource.unit = unit->second;
  }
  for (Tracker& tracker : trackers_of(input.config)) {
    const std::vector<Chain> owned = chains(tracker.owner, false);
    if (!owned.empty()) units[resources[owned.front().front()].unit].trackers.push_back(std::move(tracker));
  }
}

// Kahn's algorithm, in rounds by index so that the order is stable. What is left in a cycle goes to the end in
// configuration order.
bool Picture::sort_by_orders(bool with_stops) {
  start_order.clear();
  std::vector<std::size_t> waiting(resources.size(), 0);
  const auto counts = [&](const OrderEdge& edge) {
    return edge.kind != OrderKind::serialize && edge.first_action == edge.then_action &&
           (with_stops || edge.between_starts());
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
  return !std::ranges::contains(done, false);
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

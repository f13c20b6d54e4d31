// SPDX-License-Identifier: Apache-2.0
// See address_runs.hpp.
#include "core/policy/address_runs.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "core/model/config/own_address.hpp"
#include "core/policy/crash_loop.hpp"

namespace duet::policy {

namespace {

bool may_join_run(const Picture& picture, const std::vector<Need>& needs, std::size_t i) {
  const Resource& resource = picture.resources[i];
  if (resource.group == nullptr || resource.clone || !is_own_address(resource.primitive->agent)) return false;
  // These two rules have counted on the operations that were ready before this stage.
  const auto serializes = [&](std::size_t index) { return picture.orders[index].kind == OrderKind::serialize; };
  return !needs[i].all_at_once && std::ranges::none_of(resource.before, serializes) &&
         std::ranges::none_of(resource.after, serializes);
}

/// A start that is delayed, or is likely to fail again, takes no other with it.
bool starts_alone(const ResourceOnNode& place) {
  return is_crash_looping(place) || place.retries > 0 ||
         std::ranges::contains(place.failures, Action::start, &FailureRecord::action);
}

/// Whether only addresses lie between two members of a group. A stop also waits across members that are down.
bool are_in_one_run(const Picture& picture, std::size_t one, std::size_t other) {
  if (picture.resources[one].unit != picture.resources[other].unit) return false;
  const std::vector<std::size_t>& members = picture.units[picture.resources[one].unit].members;
  const auto [from, to] = std::minmax({std::ranges::find(members, one), std::ranges::find(members, other)});
  return std::all_of(from, to, [&](std::size_t i) { return is_own_address(picture.resources[i].primitive->agent); });
}

}  // namespace

void release_address_runs(const Assessment& facts, const std::vector<Need>& needs, ActionGraph& graph) {
  const Picture& picture = facts.picture;
  // The graph lists each operation after the one that it waits for.
  std::set<std::tuple<std::size_t, Action, std::size_t>> leading;
  for (Vertex& vertex : graph) {
    const std::size_t i = vertex.step.resource;
    const Action action = vertex.step.action;
    if ((action != Action::start && action != Action::stop) || vertex.deferred || !may_join_run(picture, needs, i))
      continue;
    const auto is_for_neighbour = [&](const Edge& edge) {
      return edge.why.reason == Reason::group && edge.after && edge.after->action == action &&
             edge.on.value_or(vertex.node) == vertex.node &&
             leading.contains({edge.after->resource, action, vertex.node}) &&
             are_in_one_run(picture, i, edge.after->resource);
    };
    if (!std::ranges::all_of(vertex.edges, is_for_neighbour)) continue;
    vertex.edges.clear();
    if (action == Action::stop || !starts_alone(*facts.at(i, vertex.node).state))
      leading.insert({i, action, vertex.node});
  }
}

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// Recurring monitors follow from configuration and state like everything else: no one starts or stops them by hand.
#include "core/policy/monitors.hpp"

#include <algorithm>
#include <map>

#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/dlm.hpp"

namespace duet {

namespace {

std::uint32_t check_level(const Attributes& extra) {
  const auto it = extra.find("OCF_CHECK_LEVEL");
  return it == extra.end() ? 0 : leading_number<std::uint32_t>(it->second).value_or(0);
}

bool is_recurring(const Operation& operation) {
  return operation.is_recurring_monitor() && operation.enabled;
}

bool expects_stopped(const Operation& operation) {
  const auto role = operation.extra.find("role");
  return role != operation.extra.end() && ascii_lower(role->second) == "stopped";
}

/// An instance of a clone has the monitors of its role.
bool watches_role(const Operation& operation, const ResourceOnNode& place) {
  return (role_of(operation) == ResourceRole::promoted) == (place.promotion != Promotion::none);
}

}  // namespace

bool is_idle(const ResourceOnNode& place) {
  return place.activity == Activity::stopped && !place.may_run && !place.needs_stop;
}

bool is_changing_role(const ResourceState& resource, NodeId node) {
  return resource.change && std::ranges::any_of(all_phases, [&](Phase phase) {
           const RoleStep& step = resource.change->step;
           return phase <= step.phase && std::ranges::contains(step.lists.of(phase), node);
         });
}

std::vector<MonitorDue> wanted_monitors(const ClusterConfig& config, const ClusterState& state, NodeId node) {
  std::vector<MonitorDue> due;
  const ClusterOptions cluster = cluster_options(config);
  const Node* configured = config.node(node);
  if (cluster.maintenance_mode || configured == nullptr || node_options(*configured).maintenance) return due;
  std::map<std::string_view, const Group*> group_of;
  for (const Group& group : config.groups) {
    for (const ObjectId& member : group.members) group_of.emplace(member, &group);
  }
  const std::set<ObjectId> frozen = frozen_locks(config, state).value_or(FrozenLocks{}).users;
  for (const Primitive& primitive : config.primitives) {
    const ResourceOnNode* place = state.find(primitive.id, node);
    if (place == nullptr || frozen.contains(primitive.id)) continue;
    const auto group = group_of.find(primitive.id);
    const ResourceOptions options =
        resource_options(config, cluster, primitive, group == group_of.end() ? nullptr : group->second);
    if (options.maintenance) continue;
    const bool ran_last = place->activity == Activity::stopped && state.resources.at(primitive.id).last_node == node;
    const bool left_to_people = !options.managed && (place->activity == Activity::failed || ran_last);
    const bool active = place->activity == Activity::running || left_to_people;
    const bool idle = is_idle(*place) && place->probed && !place->pending && !place->unavailable;
    if (!active && !idle) continue;
    if (place->promotion == Promotion::failed && !left_to_people) continue;
    const bool cloned = state.resources.at(primitive.id).cloned;
    for (const Operation& operation : primitive.operations) {
      if (!is_recurring(operation) || expects_stopped(operation) == active) continue;
      if (cloned && active && !watches_role(operation, *place)) continue;
      // A probe or a stop has just looked. Without the delay, a monitor that fails and the stop that follows it would
      // take turns without a pause.
      const Duration delay = active ? operation.start_delay : std::max(operation.start_delay, operation.interval);
      due.push_back({primitive.id, operation.interval,
                     operation_timeout(config, primitive.operations, "monitor", operation.interval), delay,
                     check_level(operation.extra), operation.extra});
    }
  }
  return due;
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See hang_recovery.hpp.
#include "core/policy/hang_recovery.hpp"

#include <algorithm>

#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/service_check.hpp"

namespace duet {

bool restarts_if_hung(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive, NodeId node) {
  const AgentRef& agent = primitive.agent;
  if (!agent.may_be_unit() && agent.standard != "lsb" && !is_server(agent_kind(agent))) return false;
  const auto forbids_restart = [&](const Operation& one) {
    if (!one.is_recurring_monitor() || !one.enabled) return false;
    const OnFail rule = on_fail(config, primitive, "monitor", one.interval);
    return rule == OnFail::ignore || rule == OnFail::block || rule == OnFail::stop;
  };
  return state.level >= hang_recovery_minor && resource_options(config, primitive).restarts_if_hung &&
         !is_left_alone(config, cluster_options(config), primitive.id, node) && !is_promotable(config, primitive.id) &&
         is_monitored_as(primitive, false) && std::ranges::none_of(primitive.operations, forbids_restart);
}

bool is_in_hang_recovery(const ClusterConfig& config, const ClusterState& state, const ObjectId& id, NodeId node) {
  std::vector<ObjectId> servers;
  for (const auto& [server, resource] : state.resources) {
    for (const auto& [where, on] : resource.on) {
      // An instance that has stopped may stay so for long, and no longer concerns the other node.
      const bool reaches_node = where == node || !resource.cloned || on.activity == Activity::failed;
      if (on.recovers_from_hang && reaches_node) servers.push_back(server);
    }
  }
  return !servers.empty() && related_primitives(config, servers).contains(id);
}

void end_hang_recovery(ResourceState& resource, NodeId node) {
  for (auto& [where, on] : resource.on) {
    if (where == node || !resource.cloned) on.recovers_from_hang = false;
  }
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See dlm.hpp.
#include "core/model/config/dlm.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet {

bool is_dlm_agent(const AgentRef& agent) {
  return agent_kind(agent) == AgentKind::dlm;
}

bool has_lockspace(const AgentRef& agent, const Attributes& parameters) {
  return agent_kind(agent) == AgentKind::lvm_locks || std::ranges::any_of(parameters, [](const auto& item) {
           const auto& [name, value] = item;
           return (name == "fstype" && value == "gfs2") || (name == "vg_access_mode" && value == "lvmlockd");
         });
}

const Primitive* dlm_resource(const ClusterConfig& config) {
  const auto found = std::ranges::find_if(config.primitives, is_dlm_agent, &Primitive::agent);
  return found == config.primitives.end() ? nullptr : &*found;
}

bool needs_lock_daemon(const Primitive& user, const Primitive& daemon) {
  if (!has_lockspace(user.agent, user.parameters)) return false;
  return is_dlm_agent(daemon.agent) ||
         (agent_kind(daemon.agent) == AgentKind::lvm_locks && agent_kind(user.agent) == AgentKind::volume_group);
}

bool can_fence_for_dlm(const ClusterConfig& config) {
  return cluster_options(config).stonith_enabled && std::ranges::any_of(config.devices, device_enabled);
}

std::optional<BootId> boot_with_dlm(const ClusterConfig& config, const ClusterState& state, NodeId node) {
  const Primitive* dlm = dlm_resource(config);
  const ResourceOnNode* on = dlm == nullptr ? nullptr : state.find(dlm->id, node);
  return on != nullptr && on->may_run ? std::optional{on->may_run->boot} : std::nullopt;
}

bool holds_no_locks(const NodeState& node, const BootId& boot, const ObjectId& dlm) {
  if (node.incarnation.boot != boot) return true;
  return node.evidence && node.evidence->kind != EvidenceKind::fencing_disabled &&
         !std::ranges::binary_search(node.evidence->left_running, dlm);
}

bool dlm_asks_to_fence(const ClusterState& state, const ObjectId& dlm, NodeId asker, NodeId target) {
  const NodeState& node = state.node(asker);
  return asker != target && node.membership != Membership::absent && node.fitness.dlm &&
         !holds_no_locks(state.node(target), node.fitness.dlm->boot, dlm);
}

std::optional<FrozenLocks> frozen_locks(const ClusterConfig& config, const ClusterState& state) {
  const Primitive* dlm = dlm_resource(config);
  if (dlm == nullptr) return std::nullopt;
  for (const auto& [id, node] : state.nodes) {
    if (!boot_with_dlm(config, state, id)) continue;
    for (const auto& [other, peer] : state.nodes) {
      if (dlm_asks_to_fence(state, dlm->id, id, other)) return FrozenLocks{other, starting_after(config, {dlm->id})};
    }
  }
  return std::nullopt;
}

void validation::check_dlm(const ClusterConfig& config, Findings& out) {
  const Primitive* dlm = dlm_resource(config);
  if (dlm == nullptr) return;
  const std::set<ObjectId> users = stopping_before(config, dlm->id);
  const auto ordering_command = [&](const ObjectId& user) {
    const Group* group = config.group_of(user);
    if (group != nullptr && group == config.group_of(dlm->id))
      return formatted("duet resource group add {} {} --before {}", group->id, dlm->id, user);
    return formatted("duet constraint order {} then {}", outermost(config, dlm->id), outermost(config, user));
  };
  for (const Primitive& one : config.primitives) {
    if (&one != dlm && is_dlm_agent(one.agent)) {
      error(out, one.id, formatted("{} already manages dlm_controld, of which a node runs one", dlm->id),
            formatted("order all users of DLM after {}", dlm->id));
    }
    if (has_lockspace(one.agent, one.parameters) && !users.contains(one.id)) {
      warning(out, one.id,
              formatted("{0} has no mandatory order after {1}, so a stop of {1} would fail", one.id, dlm->id),
              ordering_command(one.id));
    }
  }
  if (resource_options(config, *dlm).stopped || can_fence_for_dlm(config)) return;
  error(out, dlm->id,
        formatted("{} needs {}: after a node has failed, DLM grants no lock until that node is fenced", dlm->id,
                  cluster_options(config).stonith_enabled ? "a fence device" : "stonith-enabled=true"),
        formatted("keep fencing configured while {} is enabled; see 'duet help stonith'", dlm->id));
}

}  // namespace duet

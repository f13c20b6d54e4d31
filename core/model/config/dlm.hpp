// SPDX-License-Identifier: Apache-2.0
// DLM, the kernel's distributed lock manager, which GFS2 and lvmlockd use: its resource, and what it means for the
// other resources (docs/internals/adr/0051-dlm.md).
#pragma once

#include <optional>
#include <set>

#include "core/model/state/state.hpp"

namespace duet {

inline constexpr unsigned dlm_default_port = 21064;
inline constexpr const char* dlm_keeps_addresses =
    "a running DLM keeps the old addresses, and its locks hang when they are removed";

/// Returns whether `agent` is the OCF resource agent controld, which starts and stops DLM's daemon, dlm_controld.
[[nodiscard]] bool is_dlm_agent(const AgentRef& agent);
/// Returns whether a resource with this agent and these parameters keeps DLM in use while it runs.
[[nodiscard]] bool has_lockspace(const AgentRef& agent, const Attributes& parameters);
/// Returns the DLM resource, or null if none is configured.
[[nodiscard]] const Primitive* dlm_resource(const ClusterConfig& config);
/// Returns whether the resource `user` needs the lock daemon that the resource `daemon` runs. GFS2 mounts, lvmlockd and
/// shared LVM volumes need dlm_controld; shared LVM volumes also need lvmlockd.
[[nodiscard]] bool needs_lock_daemon(const Primitive& user, const Primitive& daemon);
/// Returns whether the cluster has stonith-enabled=true and at least one enabled fence device.
[[nodiscard]] bool can_fence_for_dlm(const ClusterConfig& config);
/// If DLM's daemon may be running on `node`, returns the kernel boot id recorded for that daemon; otherwise nullopt.
[[nodiscard]] std::optional<BootId> boot_with_dlm(const ClusterConfig& config, const ClusterState& state, NodeId node);
/// Returns whether the DLM locks that `node` took during `boot` are gone, because the node has rebooted, has been
/// fenced, or has left the cluster with the resource `dlm` stopped.
[[nodiscard]] bool holds_no_locks(const NodeState& node, const BootId& boot, const ObjectId& dlm);
/// Returns whether dlm_controld on the node `asker` waits for the node `target` to be fenced. Returns false if `asker`
/// has left the cluster, or if `target` can no longer hold locks.
[[nodiscard]] bool dlm_asks_to_fence(const ClusterState& state, const ObjectId& dlm, NodeId asker, NodeId target);

/// DLM grants no lock until a failed node is fenced. Any operation on shared storage would time out meanwhile.
struct FrozenLocks {
  NodeId awaited;
  std::set<ObjectId> users;  ///< the resources that start after DLM
};
[[nodiscard]] std::optional<FrozenLocks> frozen_locks(const ClusterConfig& config, const ClusterState& state);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Changes of the shared state that membership, evidence and joins cause: who is in, who may run what (MR), what clears
// it. Pure functions on ClusterState; callers apply them in stream order on both nodes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/message/stream.hpp"
#include "core/model/config/config.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// One that was heard, or an unknown one that counts as if it had joined.
[[nodiscard]] bool has_had_a_boot(const NodeState& node);

/// Gives every configured primitive and node its place in the state, and removes what is configured no longer.
void sync_with_config(ClusterState& state, const ClusterConfig& config);
/// Under maintenance, and what is not managed, people start and stop by hand, also where no monitor looks. What is
/// taken over by `now`, if only on one node, is probed on all before anything is done with it (S11). A lost node,
/// where nobody can look, may run it from then on (S1).
void look_after_maintenance(ClusterState& state, const ClusterConfig& before, const ClusterConfig& now);
/// What nobody manages on some node is looked for on this one before it leaves: somebody may have moved it here (S11).
void look_before_leaving(ClusterState& state, const ClusterConfig& config, NodeId node);
/// Failures of these resources are forgotten. While they were down, somebody may have started them by hand, and what is
/// tied to them too. So each member looks before a start (S10).
void look_before_retry(ClusterState& state, const ClusterConfig& config, const std::vector<ObjectId>& resources);
/// A node that joins does not run it, so the other one looks, too: somebody may have moved it there, in a maintenance
/// of which only the joiner knew (S11).
void look_beside_joiner(ClusterState& state, const ClusterConfig& config, const ObjectId& resource, NodeId joiner);

/// The node left the view without a clean leave. Everything that it was allowed to run it may still run, whatever was
/// known: the last messages of its view may have reached only itself (A1). Not what a joined node still counts as
/// running, with no order open for it there: nobody else can have been told to start that. `node_down`: corosync lost
/// the node, not only the daemon; then it is UNCLEAN.
void mark_lost(ClusterState& state, NodeId node, bool node_down, std::string why);
/// Whether mark_lost() would rule out that `node` runs the resource, which then may restart without a fencing.
[[nodiscard]] bool stays_down_if_lost(const ClusterState& state, const ResourceState& resource, NodeId node);
/// Whether the resource is a clone whose instance runs on a joined node other than `node`.
[[nodiscard]] bool has_sibling(const ClusterState& state, const ResourceState& resource, NodeId node);
/// corosync lost the node after its daemon had gone.
void mark_node_down(ClusterState& state, NodeId node);

/// Records evidence E3 .. E7 against a boot: its element leaves every may-run set but those of what it left running,
/// its failures are forgotten with its history, its marks of failed stops are settled. No effect if the node has
/// another boot by now.
void apply_evidence(ClusterState& state, const Evidence& evidence);
/// The boot spoke after all (lying device, wrong confirmation): back into every may-run set, as begin_incarnation().
void withdraw_evidence(ClusterState& state, NodeId node);

/// A hello opens (or continues) an incarnation: membership `present`, nothing probed. A new boot is evidence E4 against
/// the boot before. Returns that boot if there was one that may still have run something. What it may run counts as
/// ordered up to the present epoch: the caller raises that before anything is probed.
std::optional<BootId> begin_incarnation(ClusterState& state, NodeId node, const Incarnation& incarnation);

/// Adds a part of the node's own report (replication.md 6); the last one completes it.
void apply_join_report(ClusterState& state, NodeId node, const JoinReport& report);
/// Every resource has been probed on the node and its report is in.
[[nodiscard]] bool ready_to_join(const ClusterState& state, NodeId node);
void complete_join(ClusterState& state, NodeId node);

/// Who gives orders now: the present node with the lowest join number; nullopt while nobody has one.
[[nodiscard]] std::optional<NodeId> acting_coordinator(const ClusterState& state);
/// Nodes that are in the view.
[[nodiscard]] std::vector<NodeId> present_nodes(const ClusterState& state);
/// Anything that the node may run but for `left_running` (ascending), or an operation that is open there.
[[nodiscard]] bool may_run_anything(const ClusterState& state, NodeId node,
                                    const std::vector<ObjectId>& left_running = {});

}  // namespace duet

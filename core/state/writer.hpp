// SPDX-License-Identifier: Apache-2.0
// StateWriter: every change of the shared state, by name. The components of a node read that state through a const
// reference, and can change it only where they are given the writer (core/node/parts.hpp lists the occasions).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/message/handover.hpp"
#include "core/message/ledger.hpp"
#include "core/message/stream.hpp"
#include "core/state/operation_result.hpp"

namespace duet {

/// A function without a comment is described at its namesake in core/replica/membership.hpp or core/model.
class StateWriter {
 public:
  /// `changed` is called for each write, so that nothing that was derived from the state outlives it.
  StateWriter(ClusterState& state, std::function<void()> changed) : state_{state}, changed_{std::move(changed)} {}
  StateWriter(const StateWriter&) = delete;
  StateWriter& operator=(const StateWriter&) = delete;

  // ---- nodes, evidence and epochs (write_members.cpp)

  /// Loads joins and evidence. A boot that has joined may be running any resource, unless there is evidence of its end.
  void load_members(const StoreImage& stored, NodeId self);
  /// Drops the evidence that an earlier boot of `self` has recorded (S3e), and returns it.
  [[nodiscard]] std::optional<Evidence> doubt_old_evidence(NodeId self, const BootId& boot);
  /// A node of which no boot has ever joined here counts as lost.
  void doubt_unknown_boot(NodeId id);
  /// Replaces what load_members() has assumed of the peer by what the last duetd knew.
  void recall_peer(NodeId id, const Handover& handover);

  void next_epoch();
  void raise_epoch_to(std::uint32_t epoch);
  /// Whether this node may commit alone.
  void set_solo(bool solo);

  std::optional<BootId> begin_incarnation(NodeId node, const Incarnation& incarnation);
  /// Does nothing if the node already has a join number.
  void assign_join_number(NodeId id);
  /// From now on E7 does not hold for the node's boot.
  void enter_in_ledger(NodeId node);
  /// Calls enter_in_ledger() for each node that is ready to join, or that cannot join but may run a resource.
  void enter_probed_in_ledger();
  /// Makes the donor's state the shared one, at the feature level that both nodes support.
  void begin_common_state(std::uint16_t level);
  /// Records what a joining node knows of its donor until the snapshot arrives.
  void await_donor(NodeId donor, const Incarnation& incarnation);
  void install_snapshot(ClusterState snapshot);
  /// Returns whether that was a change.
  bool set_split(NodeId node, SplitRecord split);
  void apply_join_report(NodeId node, const JoinReport& report);
  /// True: every member has recorded the join, which is now complete.
  [[nodiscard]] bool acknowledge_join(NodeId sender, const JoinRecorded& recorded);
  void set_awaits_unfencing(NodeId node, bool awaits);
  /// Returns whether the stored fitness has changed.
  bool set_fitness(NodeId node, const Fitness& fitness);
  void set_provisional_standby(NodeId node, std::optional<bool> standby);

  void mark_leaving(const ClusterConfig& config, NodeId id);
  /// This node has lost its connection to corosync.
  void mark_disconnected(NodeId self);
  void mark_lost(NodeId node, bool node_down, std::string why);
  void mark_node_down(NodeId node);
  void apply_evidence(const Evidence& evidence);
  void withdraw_evidence(NodeId node);

  // ---- resources (write_resources.cpp)

  void sync_with_config(const ClusterConfig& config);
  void look_after_maintenance(const ClusterConfig& before, const ClusterConfig& now);
  /// Forgets what was known of resources whose agent, parameters or roles a commit has changed.
  void note_changed_resources(const ClusterConfig& before, const ClusterConfig& now);
  /// The resource must be known and have no pending operation on the order's node.
  void apply_order(const Order& order);
  [[nodiscard]] std::optional<ResultEffects> apply_result(const ClusterConfig& config, NodeId node,
                                                          const OpResult& result);
  void end_role_change(const RoleChangeEnd& end);
  /// True: the failures were forgotten.
  [[nodiscard]] bool expire_failures(const ClusterConfig& config, const FailureExpired& expired);
  /// No effect if the resource or the node is unknown.
  void mark_caused_fencing(const ObjectId& resource, NodeId node);
  /// Only for a node that is absent without evidence. Returns whether anything has changed.
  bool set_waiver(const ObjectId& resource, NodeId absent, Hearing hearing, bool waived);
  void mark_taken_over(const ObjectId& resource, NodeId node);
  /// The one-time preference of `resource move`.
  void prefer_node(const ClusterConfig& config, const MoveResource& request);
  void clean_up(const ClusterConfig& config, const CleanupResource& request);

  // ---- the prepared entry, a fork, fencing history, fence devices and attributes (write_records.cpp)

  void prepare(PreparedEntry prepared);
  /// acknowledge_prepared() and take_prepared() require a prepared entry.
  void acknowledge_prepared(NodeId sender);
  [[nodiscard]] PreparedEntry take_prepared();
  void set_fork(std::optional<std::string> text);

  void load_fencing_history(std::vector<FenceEvent> events);
  /// Replaces an earlier outcome of the same fencing.
  void record_fencing(const FenceEvent& event);
  void clear_fencing_history(std::optional<NodeId> target);

  /// Returns true if the device had not been verified before (S18).
  bool verify_device(const ObjectId& device);
  void note_device_seen(const ObjectId& device, NodeId node, const DeviceSeen& seen);
  void forget_deleted_devices(const ClusterConfig& committed);

  [[nodiscard]] bool merge_attribute(const AttributeWrite& write);
  void settle_attribute(const std::string& name);
  /// Drops the record of a deletion that both nodes have stored. False if the attribute has been written since.
  [[nodiscard]] bool forget_deletion(const AttributeKey& key, AttributeStamp stamp);

 private:
  [[nodiscard]] ClusterState& edit() {
    changed_();
    return state_;
  }
  /// Heartbeats and device reports mostly repeat known values. Comparing through read() first avoids a new plan.
  [[nodiscard]] const ClusterState& read() const { return state_; }

  ClusterState& state_;
  std::function<void()> changed_;
};

}  // namespace duet

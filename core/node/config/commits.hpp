// SPDX-License-Identifier: Apache-2.0
// ConfigReplicator: a change is proposed, prepared on the disk of every required node, committed, and then acknowledged
// (replication.md 5).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/node/config/failed_stops.hpp"
#include "core/node/config/overrides.hpp"
#include "core/replica/disk_tail.hpp"

namespace duet::node {

/// Resources that may be running, and that `after` deletes or gives another agent. Duet could no longer stop them.
[[nodiscard]] std::vector<ObjectId> running_without(const ClusterConfig& now, const ClusterState& state,
                                                    const ClusterConfig& after);

class ConfigReplicator : public Component {
 public:
  ConfigReplicator(Services& services, RequestTable& requests, OverrideCommitter& overrides, FailedStopLedger& stops)
      : Component{services},
        executor_{services.executor},
        requests_{requests},
        overrides_{overrides},
        failed_stops_{stops} {}

  /// A prepared entry on the disk may have been acknowledged. It is committed when commits are possible again, or
  /// discarded if the peer has continued without it.
  void load(StateWriter& writer, const StoreImage& stored);
  /// Why the change to `after` must wait until something has been stopped.
  [[nodiscard]] std::optional<Error> running_obstacle(const ClusterConfig& after) const;

  /// Applies a proposal that contains configuration edits.
  void apply(StateWriter& writer, NodeId origin, const Propose& proposal);
  void apply(StateWriter& writer, NodeId sender, const Prepared& prepared);
  /// Writes the prepared entry, and then reports that to the stream.
  void poll();
  /// Call after every applied message, so that both nodes commit at the same position in the stream.
  void try_commit(StateWriter& writer);
  /// Commits the prepared entry without waiting for any node.
  void commit_prepared(StateWriter& writer);

  /// Replaces the chain with that of a snapshot. Returns what must be stored.
  [[nodiscard]] std::vector<StoreRecord> adopt(const Snapshot& snapshot);
  /// Rebuilds everything that is derived from the shared state, after the state was replaced or initialized.
  void state_replaced(StateWriter& writer);
  /// A warning for the status, if there is one.
  [[nodiscard]] std::optional<std::string> warning() const;

  void on_new_epoch() override { reported_.clear(); }

 private:
  [[nodiscard]] std::vector<NodeId> required_nodes() const;
  [[nodiscard]] Result<ClusterConfig> edited_by(const AdminRequest& request) const;
  [[nodiscard]] std::optional<ClusterConfig> fallback_after(const AdminRequest& request) const;
  void write_prepared();
  void withdraw_prepared(StateWriter& writer, const std::string& why);
  void finish(std::uint64_t request, const AdminReply& reply);
  [[nodiscard]] std::function<void()> acknowledgement(const PreparedEntry& prepared,
                                                      const std::vector<NodeId>& required);
  void follow_chain(StateWriter& writer);
  void report_failures_again(const ClusterConfig& before);

  Executor& executor_;
  RequestTable& requests_;
  OverrideCommitter& overrides_;
  FailedStopLedger& failed_stops_;
  DiskTail tail_;         ///< what this node's disk has beyond the committed entry
  std::string reported_;  ///< the hash for which a Prepared was sent in the current epoch
};

}  // namespace duet::node

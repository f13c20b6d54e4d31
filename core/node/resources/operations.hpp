// SPDX-License-Identifier: Apache-2.0
// OperationRunner: runs this node's operations in the executor, sends the results, and applies those of both nodes.
#pragma once

#include <map>

#include "core/message/ipc.hpp"
#include "core/node/config/failed_stops.hpp"
#include "core/node/fencing/sbd_guard.hpp"
#include "core/node/fencing/unfencing.hpp"
#include "core/node/resources/retries.hpp"
#include "core/node/resources/software_probes.hpp"

namespace duet::node {

/// What duet-execd needs to run an action of the resource on this node. `step` is null outside a role change.
[[nodiscard]] RunAgent job_for(const ClusterConfig& config, const Primitive& primitive, const NodeIdentity& node,
                               Action action, Duration interval, const RoleStep* step = nullptr);

class OperationRunner : public Component {
 public:
  OperationRunner(Services& services, Heartbeat& heartbeat, FailedStopLedger& stops, const UnfenceController& unfencing,
                  const SbdGuard& sbd, RetryTimers& retries, SoftwareProbes& software)
      : Component{services},
        executor_{services.executor},
        fencer_{services.fencer},
        peer_hardware_{services.peer_hardware},
        heartbeat_{heartbeat},
        failed_stops_{stops},
        unfencing_{unfencing},
        sbd_{sbd},
        retries_{retries},
        software_{software} {}

  /// Call for each action request that has become pending, on either node.
  void run(const Order& order);
  void apply(StateWriter& writer, NodeId sender, const OpResult& result);
  void hinted(const ResourceHint& hint);
  void poll();
  [[nodiscard]] std::vector<StopProgress> stops_under_way(Instant at) const;

  void on_executor_connected(const ExecWelcome& welcome) override { executor_.connected(welcome, now()); }
  void on_executor_lost() override { executor_.lost(); }
  void on_pause() override { executor_.void_unbegun(true, "duetd was not scheduled for more than 1s"); }
  void on_new_epoch() override { executor_.forget_in_flight(); }
  /// The orders were decided under the old configuration (S9), and maintenance may have begun.
  void on_config_changed() override {
    executor_.void_unbegun(false, "the configuration was changed before it could begin");
    std::erase_if(ordered_stops_, [this](const auto& item) { return !state_.resources.contains(item.first.first); });
  }
  void add_use(ResourceUse& use) const override;

 private:
  struct OrderedStop {
    OpId id;
    Instant delivered;
    Duration timeout{0};
  };

  [[nodiscard]] bool is_overridden(const Primitive& primitive, Action action) const;
  void trace(const ExecutorNote& note);
  [[nodiscard]] std::string evidence_ids() const;

  Executor& executor_;
  const Fencer& fencer_;
  PeerHardware& peer_hardware_;
  Heartbeat& heartbeat_;
  FailedStopLedger& failed_stops_;
  const UnfenceController& unfencing_;
  const SbdGuard& sbd_;
  RetryTimers& retries_;
  SoftwareProbes& software_;
  std::map<std::pair<ObjectId, NodeId>, OrderedStop> ordered_stops_;  ///< the latest of each copy; display only
};

}  // namespace duet::node

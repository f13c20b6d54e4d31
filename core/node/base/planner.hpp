// SPDX-License-Identifier: Apache-2.0
// Planner: runs the policy, and caches the result until the policy's input changes.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "core/model/plan.hpp"
#include "core/node/base/learnt_delay.hpp"
#include "core/node/base/transport_guard.hpp"

namespace duet::node {

class Planner : public Component {
 public:
  Planner(Services& services, const TransportGuard& transport, const LearntDelay& delay)
      : Component{services}, fencer_{services.fencer}, transport_{transport}, delay_{delay} {}

  [[nodiscard]] PolicyInput input() const;
  /// Planning takes time for every resource. In a large configuration, one plan therefore covers many requests and
  /// successful results while enough other operations are pending. A failure is never routine.
  [[nodiscard]] bool is_routine(const StreamMessage& message) const;
  /// Discards the answers if the input has changed.
  void poll();

  /// Computed on first use, because only the coordinator needs it, between two rounds of orders.
  [[nodiscard]] const Plan& plan();
  void watch(std::function<void(const PolicyInput&, const Plan&)> watcher) { watcher_ = std::move(watcher); }
  [[nodiscard]] bool is_known_to_be_idle() const {
    return plan_ && plan_->operations.empty() && plan_->ended_changes.empty();
  }
  [[nodiscard]] const FenceDemand* demand_against(NodeId node) const;
  /// The peer's request to fence this node may have reached the device, even if the failure has been cleaned up since.
  [[nodiscard]] bool is_targeted() const;
  /// The preferred survivor according to the shared state; no node unless both are joined.
  [[nodiscard]] NodeId favoured();
  [[nodiscard]] DelaySpread device_delays();

  void on_fence_agent_known() override { device_delays_.reset(); }

 private:
  const Fencer& fencer_;
  const TransportGuard& transport_;
  const LearntDelay& delay_;
  std::function<void(const PolicyInput&, const Plan&)> watcher_;
  std::vector<FenceDemand> demands_;  ///< the part of the plan that both nodes need; as of the last poll()
  Instant targeted_until_;            ///< F_max after the plan last demanded the fencing of this node
  Instant renewed_at_;
  // The next three members are computed on first use.
  std::optional<Plan> plan_;
  std::optional<NodeId> favoured_;
  std::optional<DelaySpread> device_delays_;
};

}  // namespace duet::node

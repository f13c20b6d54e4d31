// SPDX-License-Identifier: Apache-2.0
// OrderDispatcher: the coordinator turns the plan's ready operations into action requests ("orders"), and both nodes
// record each request in the shared state.
#pragma once

#include <cstdint>
#include <set>
#include <utility>

#include "core/node/base/heartbeat.hpp"
#include "core/node/base/trust.hpp"
#include "core/node/resources/incident_log.hpp"
#include "core/node/resources/retries.hpp"

namespace duet::node {

class OrderDispatcher : public Component {
 public:
  OrderDispatcher(Services& services, MessageFilter& filter, Planner& planner, const Heartbeat& heartbeat,
                  RetryTimers& retries, IncidentLog& incidents)
      : Component{services},
        filter_{filter},
        planner_{planner},
        heartbeat_{heartbeat},
        retries_{retries},
        incidents_{incidents} {}

  /// The requests of one round are sent together. The next round waits until all have been delivered, so no decision is
  /// made while a request is in flight.
  void poll();
  /// Returns true if the operation has become pending.
  [[nodiscard]] bool apply(StateWriter& writer, const StreamMessage& message, const Order& order);
  void apply(StateWriter& writer, NodeId sender, const RoleChangeEnd& end);

  void on_new_epoch() override;
  void add_use(ResourceUse& use) const override { use.orders += undelivered_.size(); }
  void check() const override;

 private:
  [[nodiscard]] bool may_give(const PlannedOp& op);
  void give(const PlannedOp& op);
  /// Why the requested start must be rejected; null if nothing blocks it.
  [[nodiscard]] const char* obstacle_to_start(const Order& order);

  MessageFilter& filter_;
  Planner& planner_;
  const Heartbeat& heartbeat_;
  RetryTimers& retries_;
  IncidentLog& incidents_;
  std::uint32_t sequence_ = 0;                         ///< the number of the last request in the current epoch
  std::set<std::pair<ObjectId, NodeId>> undelivered_;  ///< requests of this epoch; without a node: a RoleChangeEnd
  bool had_quorum_ = false;                            ///< when those requests were decided
};

}  // namespace duet::node

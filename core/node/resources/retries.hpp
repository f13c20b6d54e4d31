// SPDX-License-Identifier: Apache-2.0
// RetryTimers: when a failed resource is tried again: later in a crash loop, and at once when its network is back.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "core/model/plan.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class RetryTimers : public Component {
 public:
  explicit RetryTimers(Services& services) : Component{services} {}

  void start_ended(const ObjectId& resource);
  void checks_reported(const Fitness& of_executor);
  void restart_is_due(const ObjectId& resource, NodeId node) { failed_.insert_or_assign({resource, node}, now()); }
  void network_is_back(const ObjectId& resource);

  [[nodiscard]] bool is_soon_after_start(const ObjectId& resource) const;
  /// Whether the resource's service check is failing, and has not passed since this process saw the resource start.
  [[nodiscard]] bool has_never_answered(const ObjectId& resource) const;
  /// Whether the start must wait; schedules a wakeup for the end of the delay. Only the coordinator's clock decides,
  /// because the delay is not part of the shared state.
  [[nodiscard]] bool delays(const PlannedOp& start);
  void poll();

 private:
  [[nodiscard]] bool awaits_first_verdict(const ObjectId& resource) const;
  void follow_state();

  std::map<ObjectId, Instant> started_;                    ///< when the last start on this node ended
  std::map<std::pair<ObjectId, NodeId>, Instant> failed_;  ///< the last failure that leads to a restart
  std::map<ObjectId, Instant> stable_at_;                  ///< when a running resource's quick failures expire
  std::map<ObjectId, Instant> network_back_;               ///< hints of duet-execd, and when they lapse
  std::set<ObjectId> unanswered_;                          ///< started here, and no check has passed since
  std::set<ObjectId> silent_;                              ///< resources whose checks do not pass now
};

}  // namespace duet::node

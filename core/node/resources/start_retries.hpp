// SPDX-License-Identifier: Apache-2.0
// StartRetries: times the retries of failed starts. Both nodes keep the times for their status; the coordinator acts.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "core/node/base/heartbeat.hpp"
#include "core/node/base/planner.hpp"

namespace duet::node {

class StartRetries : public Component {
 public:
  StartRetries(Services& services, const Planner& planner, const Heartbeat& heartbeat)
      : Component{services}, planner_{planner}, heartbeat_{heartbeat} {}

  void poll();
  [[nodiscard]] std::vector<RetryTime> times(Instant at) const;

 private:
  using Place = std::pair<ObjectId, NodeId>;
  struct Timer {
    Instant failed;
    Instant due = {};
    Instant considered = {};   ///< when the policy was last asked
    bool is_refused = false;   ///< by the policy, whose input has not changed since
    bool was_unready = false;  ///< the node has reported a fault of the resource since the failure
  };
  void follow_state();
  void schedule(const Place& place, Timer& timer) const;
  void consider(const Place& place, Timer& timer);

  const Planner& planner_;
  const Heartbeat& heartbeat_;
  std::map<Place, Timer> timers_;
  Instant paused_until_;
};

}  // namespace duet::node

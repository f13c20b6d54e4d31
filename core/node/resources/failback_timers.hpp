// SPDX-License-Identifier: Apache-2.0
// FailbackTimers: failback-delay. The coordinator's clock decides, so a new coordinator begins the delay again.
#pragma once

#include <map>

#include "core/node/base/planner.hpp"

namespace duet::node {

class FailbackTimers : public Component {
 public:
  FailbackTimers(Services& services, Planner& planner) : Component{services}, planner_{planner} {}

  void poll();

 private:
  struct Timer {
    NodeId target;
    Duration delay;
    Instant since;  ///< from when only the delay has kept the resource from moving
  };
  void follow_plan();

  Planner& planner_;
  std::map<ObjectId, Timer> timers_;
};

}  // namespace duet::node

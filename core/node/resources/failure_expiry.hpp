// SPDX-License-Identifier: Apache-2.0
// FailureExpiry: failure-timeout. The coordinator's clock decides, and the stream tells both nodes (replication.md 2).
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "core/node/services/component.hpp"

namespace duet::node {

class FailureExpiry : public Component {
 public:
  explicit FailureExpiry(Services& services) : Component{services}, executor_{services.executor} {}

  void poll();
  void apply(StateWriter& writer, const FailureExpired& expired);

  void add_use(ResourceUse& use) const override { use.expiries += timers_.size(); }

 private:
  struct Timer {
    std::int64_t failures = 0;  ///< changes with each new failure, which postpones the expiry of all failures
    Instant since;
  };
  void advance(const ObjectId& resource, NodeId node, const ResourceOnNode& on, Duration timeout);

  Executor& executor_;
  std::map<std::pair<ObjectId, NodeId>, Timer> timers_;  ///< for the failures that can expire
};

}  // namespace duet::node

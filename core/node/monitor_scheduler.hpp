// SPDX-License-Identifier: Apache-2.0
// MonitorScheduler: keeps this node's recurring monitors, and duet-execd's watches, equal to what the policy wants.
#pragma once

#include <map>
#include <vector>

#include "core/node/local_resources.hpp"
#include "core/policy/monitors.hpp"

namespace duet::node {

class MonitorScheduler : public Component {
 public:
  MonitorScheduler(Services& services, const LocalResources& resources)
      : Component{services}, executor_{services.executor}, resources_{resources} {}

  void poll();

  void on_executor_connected(const ExecWelcome& welcome) override;
  void add_use(ResourceUse& use) const override { use.watches += watched_.size(); }

 private:
  void update_watches(const std::vector<MonitorDue>& monitors);

  Executor& executor_;
  const LocalResources& resources_;
  std::map<ObjectId, WatchResource> watched_;  ///< as sent to the current duet-execd
};

}  // namespace duet::node

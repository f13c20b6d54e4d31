// SPDX-License-Identifier: Apache-2.0
// MonitorScheduler: keeps this node's recurring monitors, and duet-execd's watches, equal to what the policy wants.
#pragma once

#include <map>
#include <vector>

#include "core/node/base/planner.hpp"
#include "core/node/config/local_resources.hpp"
#include "core/node/resources/carrier_loss.hpp"
#include "core/node/resources/software_probes.hpp"
#include "core/node/resources/stateless_takeover.hpp"
#include "core/policy/monitors.hpp"

namespace duet::node {

class MonitorScheduler : public Component {
 public:
  MonitorScheduler(Services& services, const LocalResources& resources, Planner& planner, SoftwareProbes& software,
                   const CarrierLoss& carrier, const StatelessTakeover& stateless)
      : Component{services},
        executor_{services.executor},
        resources_{resources},
        planner_{planner},
        software_{software},
        carrier_{carrier},
        stateless_{stateless} {}

  void poll();

  void on_executor_connected(const ExecWelcome& welcome) override;
  void add_use(ResourceUse& use) const override { use.watches += watched_.size(); }

 private:
  using Watches = std::map<ObjectId, WatchResource>;
  [[nodiscard]] bool is_between_roles(const ObjectId& id);
  [[nodiscard]] bool hears_peer() const;
  [[nodiscard]] Attributes check_of(const Primitive& primitive, const ResourceOnNode& on) const;
  [[nodiscard]] Watches watches_of_active(const std::vector<MonitorDue>& monitors) const;
  [[nodiscard]] bool would_be_second_copy(const Primitive& primitive) const;
  void watch_idle(Watches& watches, std::vector<MonitorDue>& monitors) const;
  void update_watches(Watches wanted);

  Executor& executor_;
  const LocalResources& resources_;
  Planner& planner_;
  SoftwareProbes& software_;
  const CarrierLoss& carrier_;
  const StatelessTakeover& stateless_;
  bool hears_peer_ = false;
  bool reaches_peer_ = false;
  Watches watched_;  ///< as sent to the current duet-execd
};

}  // namespace duet::node

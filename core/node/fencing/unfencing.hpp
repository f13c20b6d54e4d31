// SPDX-License-Identifier: Apache-2.0
// UnfenceController: when this node may open its own ports on fabric devices, and what it does when the peer has closed
// them (ADR 0038).
#pragma once

#include "core/node/base/heartbeat.hpp"
#include "core/node/base/self_fence.hpp"
#include "core/node/fencing/devices.hpp"
#include "core/node/fencing/manual_fencing.hpp"

namespace duet::node {

class UnfenceController : public Component {
 public:
  UnfenceController(Services& services, const Planner& planner, const Heartbeat& heartbeat, SelfFence& self_fence,
                    const ManualFencing& manual, const AgentCatalog& agents, DeviceMonitor& devices)
      : Component{services},
        fencer_{services.fencer},
        unfencer_{services.unfencer},
        runs_{services.fence_runs},
        planner_{planner},
        heartbeat_{heartbeat},
        self_fence_{self_fence},
        manual_{manual},
        agents_{agents},
        devices_{devices} {}

  void poll(NodeId other);
  /// Whether unfencing is incomplete, so that no resource may start on this node yet.
  [[nodiscard]] bool is_pending() const;

  void on_executor_lost() override { unfencer_.executor_lost(); }
  void on_fence_agent_ended(const RunEnded& ended) override { unfencer_.ended(ended.run, ended.outcome, now()); }
  void on_fence_agent_known() override { follow_own_ports(); }

 private:
  void follow_own_ports();
  [[nodiscard]] Unfencer::Mode mode(NodeId other);

  const Fencer& fencer_;
  Unfencer& unfencer_;
  FenceRuns& runs_;
  const Planner& planner_;
  const Heartbeat& heartbeat_;
  SelfFence& self_fence_;
  const ManualFencing& manual_;
  const AgentCatalog& agents_;
  DeviceMonitor& devices_;
};

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// PowerInquiry: asks the fence devices of a node for its power state, for an administrator who is about to confirm that
// it is off. The devices are asked side by side and for a bounded time, because a confirmation is needed most when they
// are dead. It uses neither the peer nor the shared state.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "core/fencing/device.hpp"
#include "core/node/config/request_table.hpp"
#include "core/node/fencing/known_hosts.hpp"

namespace duet::node {

class PowerInquiry : public Component {
 public:
  PowerInquiry(Services& services, KnownHosts& hosts)
      : Component{services},
        executor_{services.executor},
        fencer_{services.fencer},
        runs_{services.fence_runs},
        hosts_{hosts} {}

  void ask(ClientId client, NodeId target);
  void poll();

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_fence_agent_ended(const RunEnded& ended) override;
  void add_use(ResourceUse& use) const override { use.requests += inquiries_.size(); }

 private:
  /// The plugs of one device that are still to be asked. They take turns, because many devices have one session only.
  struct Device {
    std::deque<DeviceStep> steps;
    std::uint64_t run = 0;  ///< 0: no agent runs
  };
  struct Inquiry {
    ClientId client = 0;
    std::string name;  ///< of the node
    Instant deadline;
    std::vector<Device> devices = {};
    AdminReply reply = {};
  };
  /// Returns whether the administrator has been answered.
  bool advance(Inquiry& inquiry);

  const Executor& executor_;
  const Fencer& fencer_;
  FenceRuns& runs_;
  KnownHosts& hosts_;
  std::vector<Inquiry> inquiries_;
};

}  // namespace duet::node

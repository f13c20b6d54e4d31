// SPDX-License-Identifier: Apache-2.0
// DeviceTester: tries a fence device that an administrator is about to configure, on both nodes at the same time. It
// does not touch the shared state, and every trial has a time limit.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/fencing/trial.hpp"
#include "core/node/config/request_table.hpp"
#include "core/node/fencing/devices.hpp"
#include "core/node/fencing/refuted_devices.hpp"

namespace duet::node {

class DeviceTester : public Component {
 public:
  DeviceTester(Services& services, RequestTable& requests, RefutedDevices& refuted, DeviceMonitor& devices)
      : Component{services},
        executor_{services.executor},
        fencer_{services.fencer},
        runs_{services.fence_runs},
        requests_{requests},
        refuted_{refuted},
        devices_{devices} {}

  void ask(ClientId client, const TryDevice& request);
  void apply(NodeId sender, const TrialWanted& wanted);
  void apply(NodeId sender, const TrialReport& report);
  void poll();

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_fence_agent_ended(const RunEnded& ended) override;
  void add_use(ResourceUse& use) const override { use.requests += asked_.size() + trials_.size(); }

 private:
  /// A trial whose agents run on this node.
  struct Trial {
    DeviceTrial machine;
    NodeId origin;
    std::uint64_t request = 0;  ///< the request number on `origin`
    std::uint64_t run = 0;      ///< 0: no agent runs
    Instant began;
    Duration limit{0};
  };
  /// A trial that an administrator of this node waits for.
  struct Asked {
    ClientId client = 0;
    Instant began;
    Duration limit{0};
    std::uint32_t epoch = 0;  ///< when this epoch ends, the request or the report may be lost
    std::set<NodeId> awaited;
    std::map<NodeId, TrialFinding> findings;
  };
  /// The members whose machines are certainly up, including this one.
  [[nodiscard]] std::set<NodeId> alive_nodes() const;
  /// Why the member cannot be asked to run the test; empty if it can.
  [[nodiscard]] bool can_ask(NodeId node) const;
  void begin(NodeId origin, std::uint64_t request, const FenceDevice& device);
  /// Both overloads return whether the device test has ended.
  bool advance(Trial& trial);
  bool advance(Asked& asked);
  void note_finding(const FenceDevice& device, const TrialFinding& finding);

  const Executor& executor_;
  const Fencer& fencer_;
  FenceRuns& runs_;
  RequestTable& requests_;
  RefutedDevices& refuted_;
  DeviceMonitor& devices_;
  std::vector<Trial> trials_;
  std::map<std::uint64_t, Asked> asked_;  ///< by request number
  std::string machine_uuid_;              ///< from duet-execd; it reveals a host map with swapped plugs
  bool was_fencing_ = false;              ///< at the last poll()
};

}  // namespace duet::node

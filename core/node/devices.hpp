// SPDX-License-Identifier: Apache-2.0
// DeviceMonitor: checks the health of the fence devices, tells the peer, and remembers which have answered once (S18).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/node/agent_catalog.hpp"
#include "core/node/refuted_devices.hpp"

namespace duet::node {

class DeviceMonitor : public Component {
 public:
  DeviceMonitor(Services& services, const AgentCatalog& agents, RefutedDevices& refuted)
      : Component{services},
        fencer_{services.fencer},
        unfencer_{services.unfencer},
        runs_{services.fence_runs},
        agents_{agents},
        refuted_{refuted} {}

  void load(StateWriter& writer, const StoreImage& stored);
  void poll();
  void apply(StateWriter& writer, NodeId sender, const DeviceReport& report);
  void check_now(const ObjectId& id);
  /// S18 requires an answer to the device's own check before anything starts.
  void check_unverified_now();
  /// By its last check on this node.
  [[nodiscard]] bool fails_here(const ObjectId& id) const;
  [[nodiscard]] std::vector<DeviceHealth> health(Instant now) const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_new_epoch() override;
  void on_config_changed() override;
  void on_fence_agent_ended(const RunEnded& ended) override;
  void check() const override;

 private:
  struct Device {
    std::uint64_t fingerprint = 0;                ///< of the settings that all other fields are about
    Instant due;                                  ///< of the next check
    DeviceHealth health = {};                     ///< from the last check
    Instant checked = {};                         ///< when that ended
    Duration retry{0};                            ///< the pause after the last failure; 0: it has answered
    std::uint64_t run = 0;                        ///< 0: no agent runs
    bool listing = false;                         ///< `run` asks for its machines, after a good check
    std::optional<std::set<NodeId>> listed = {};  ///< the nodes whose plugs were in a list of it
    bool reported = false;                        ///< `health` was sent in the current epoch
    bool refuted = false;                         ///< as last reported
  };
  void begin_checks();
  void send_reports();
  void store_verified();
  [[nodiscard]] std::optional<std::string> fault_of(const FenceDevice& config, const OpOutcome& monitor) const;
  void check_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  void ask_for_list(const FenceDevice& config, Device& device);
  void list_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  [[nodiscard]] DeviceHealth health_on_peer(const ObjectId& id, const Device& device, NodeId node, Instant now) const;

  Fencer& fencer_;
  const Unfencer& unfencer_;
  FenceRuns& runs_;
  const AgentCatalog& agents_;
  RefutedDevices& refuted_;
  std::map<ObjectId, Device> devices_;                         ///< of the effective configuration
  std::map<std::pair<ObjectId, NodeId>, Instant> checked_on_;  ///< from each node's reports, on this node's clock
  std::set<ObjectId> stored_verified_;                         ///< in the ledger, or in the write queue
};

}  // namespace duet::node

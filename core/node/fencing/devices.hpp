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

#include "core/node/fencing/agent_catalog.hpp"
#include "core/node/fencing/plug_check.hpp"

namespace duet::node {

class DeviceMonitor : public Component {
 public:
  DeviceMonitor(Services& services, const AgentCatalog& agents, RefutedDevices& refuted, PlugCheck& plugs,
                KnownHosts& hosts)
      : Component{services},
        fencer_{services.fencer},
        unfencer_{services.unfencer},
        runs_{services.fence_runs},
        agents_{agents},
        refuted_{refuted},
        plugs_{plugs},
        hosts_{hosts} {}

  void load(StateWriter& writer, const StoreImage& stored);
  void poll();
  void apply(StateWriter& writer, NodeId sender, const DeviceReport& report);
  void check_now(const ObjectId& id);
  /// S18 requires an answer to the device's own check before anything starts.
  void check_unverified_now();
  /// No check runs during a fencing, so the results of its calls stand in for them.
  void note_order(const FencerNote& result);
  /// The device is checked at once. That check may take its whole timeout, so an unanswered test counts until it ends.
  void note_failed_test(const ObjectId& id, const TrialFinding& finding);
  /// A device that counts as failing is checked at once.
  void note_passed_test(const ObjectId& id);
  /// Whether the device's last check on this node failed, or its plug is stale.
  [[nodiscard]] bool fails_here(const ObjectId& id) const;
  [[nodiscard]] std::vector<DeviceHealth> health(Instant now) const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_new_epoch() override;
  void on_config_changed() override;
  void on_fence_agent_ended(const RunEnded& ended) override;
  void check() const override;

 private:
  /// After a successful monitor, the device lists its machines, or names the host of a peer that is away.
  enum class Call : std::uint8_t { monitor, list, host };
  struct Device {
    std::uint64_t fingerprint = 0;                ///< hash of the settings to which all other fields apply
    Instant due;                                  ///< when the next check is due
    DeviceHealth health = {};                     ///< from the last check
    Instant checked = {};                         ///< when the last check ended
    Duration retry{0};                            ///< the pause after the last failure; 0: the device has answered
    std::uint64_t run = 0;                        ///< 0: no agent runs
    Call call = Call::monitor;                    ///< what `run` does
    std::optional<std::set<NodeId>> listed = {};  ///< the nodes whose plugs the device has listed
    bool reported = false;                        ///< `health` was sent in the current epoch
    bool refuted = false;                         ///< as last reported
    KnownHosts::Host host = {};                   ///< likewise
    Sentence order_fault = {};                    ///< why a power-off or a test has failed since the last check
    PlugVerdict verdict = {};                     ///< includes `order_fault`
  };
  /// The parts of a report that are only for display.
  struct Reported {
    Instant checked;  ///< on this node's clock
    PlugVerdict verdict;
  };
  [[nodiscard]] bool knows_targets(const ObjectId& id, const Device& device) const;
  void update_verdicts();
  void begin_checks();
  void send_reports();
  void store_verified();
  [[nodiscard]] std::optional<Sentence> fault_of(const FenceDevice& config, const OpOutcome& monitor) const;
  void check_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  void ask_for_list(const FenceDevice& config, Device& device);
  void ask_for_host(const ObjectId& id, Device& device, NodeId peer);
  void list_ended(const FenceDevice& config, Device& device, const RunEnded& ended);
  [[nodiscard]] DeviceHealth health_on_peer(const ObjectId& id, const Device& device, NodeId node, Instant now) const;

  Fencer& fencer_;
  const Unfencer& unfencer_;
  FenceRuns& runs_;
  const AgentCatalog& agents_;
  RefutedDevices& refuted_;
  PlugCheck& plugs_;
  KnownHosts& hosts_;
  std::map<ObjectId, Device> devices_;  ///< of the effective configuration
  std::map<std::pair<ObjectId, NodeId>, Reported> reports_;
  std::set<ObjectId> stored_verified_;  ///< in the ledger, or in the write queue
};

}  // namespace duet::node

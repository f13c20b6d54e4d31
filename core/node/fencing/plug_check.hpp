// SPDX-License-Identifier: Apache-2.0
// PlugCheck: asks the power devices for the state of the peer while that is a member. A monitor shows only that a
// device answers, also if its plug is that of another machine. No join and no fencing waits for these queries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/node/fencing/known_hosts.hpp"
#include "core/node/fencing/refuted_devices.hpp"

namespace duet::node {

/// What is known about a device's ability to fence the peer, apart from its monitor.
struct PlugVerdict {
  bool awaits_status = false;
  Sentence fault = {};
  friend bool operator==(const PlugVerdict&, const PlugVerdict&) = default;
};

/// DeviceMonitor decides when a device is free for a query, because some devices have only one session.
class PlugCheck : public Component {
 public:
  PlugCheck(Services& services, Heartbeat& heartbeat, RefutedDevices& refuted, KnownHosts& hosts)
      : Component{services},
        fencer_{services.fencer},
        runs_{services.fence_runs},
        heartbeat_{heartbeat},
        refuted_{refuted},
        hosts_{hosts} {}

  void poll();
  /// Call when a device's list of machines or an agent's metadata may have changed.
  void read_levels();
  void ask_again(const ObjectId& device);
  /// Begins the device's next query if one is due.
  void advance(const ObjectId& device);
  void cancel(const ObjectId& device);

  [[nodiscard]] bool is_asking(const ObjectId& device) const;
  /// Whether the device has an outlet in a level that is no evidence against the peer's boot.
  [[nodiscard]] bool is_stale(const ObjectId& device) const { return stale_step(device) != nullptr; }
  [[nodiscard]] PlugVerdict verdict(const ObjectId& device) const;

  void on_executor_connected(const ExecWelcome& welcome) override;
  void on_config_changed() override { read_levels(); }
  void on_fence_agent_ended(const RunEnded& ended) override;

 private:
  /// The first and the last of consecutive answers "off".
  struct OffSpan {
    Instant first;
    Instant last;
  };
  struct Outlet {
    DeviceStep step;
    bool wanted = true;                 ///< a query is due, whatever the last answer was
    std::uint64_t run = 0;              ///< 0: no query is open
    std::optional<Instant> ended = {};  ///< the end of the last query about this boot
    Duration pause{0};                  ///< until the next query; 0 after an "on"
    std::optional<OffSpan> off = {};
    Sentence error = {};  ///< why the last query failed
  };
  using OutletId = std::pair<ObjectId, std::uint64_t>;
  [[nodiscard]] static OutletId id_of(const DeviceStep& step) { return {step.device, outlet_digest(step)}; }
  [[nodiscard]] std::optional<Instant> due(const Outlet& outlet) const;
  [[nodiscard]] const DeviceStep* stale_step(const ObjectId& device) const;
  [[nodiscard]] std::optional<Instant> off_since(const DeviceLevel& level) const;
  void cancel(Outlet& outlet);
  void read(Outlet& outlet, const RunEnded& ended);
  void judge(const DeviceLevel& level);

  Fencer& fencer_;
  FenceRuns& runs_;
  Heartbeat& heartbeat_;
  RefutedDevices& refuted_;
  KnownHosts& hosts_;
  BootId boot_;  ///< the peer's boot, to which all answers apply
  std::string peer_name_;
  bool is_member_ = false;
  std::vector<DeviceLevel> levels_;     ///< the peer's levels, with their power supplies only
  std::map<OutletId, Outlet> outlets_;  ///< those supplies that can tell their state
};

}  // namespace duet::node

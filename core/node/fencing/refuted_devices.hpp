// SPDX-License-Identifier: Apache-2.0
// RefutedDevices: detects and remembers the fence devices that have reported a running machine as off. The "off" of
// such a device shortens no delay until its configuration changes. The outlets concerned are stale: their level is no
// evidence against that boot until one of them is reported as on.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/node/base/heartbeat.hpp"

namespace duet::node {

class RefutedDevices : public Component {
 public:
  /// Both facts are stored as a StoreDevice with a special id, because older versions accept that record.
  [[nodiscard]] static bool is_record(std::string_view id);

  RefutedDevices(Services& services, const Heartbeat& heartbeat)
      : Component{services}, fencer_{services.fencer}, states_{services.fencer.power_states()}, heartbeat_{heartbeat} {}

  void load(const StoreImage& stored);
  void poll();
  void said_off(const OffAnswer& answer);
  void said_off(const ObjectId& device, const BootId& boot);
  void said_on(const DeviceStep& outlet, const BootId& boot);
  /// Call for each message from corosync, in delivery order.
  void received(const StreamMessage& message);
  void refute(const ObjectId& device);

  [[nodiscard]] bool contains(const ObjectId& device) const { return devices_.contains(device); }
  [[nodiscard]] std::vector<Finding> warnings() const;

  void on_config_changed() override;

 private:
  struct Claim {
    BootId boot;
    Instant since;
    std::uint64_t tick = 0;  ///< our first heartbeat after the device's answer
    bool off = true;
  };
  [[nodiscard]] ObjectId record_of(const FenceDevice& device) const;
  void renew(Claim& claim, const BootId& boot, bool off) const;
  void store(StaleOutlets stale);

  Fencer& fencer_;
  PowerStates& states_;
  const Heartbeat& heartbeat_;
  std::map<ObjectId, Claim> claims_;              ///< for each device, the newest boot that it has reported as off
  std::map<std::uint64_t, Claim> outlet_claims_;  ///< by outlet_digest(): answers that count once their boot is heard
  std::uint64_t tick_back_ = 0;                   ///< our newest heartbeat that corosync has delivered
  StaleOutlets stale_;
  std::set<ObjectId> records_;
  std::set<ObjectId> devices_;  ///< the configured devices that are recorded as refuted
};

}  // namespace duet::node

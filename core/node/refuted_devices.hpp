// SPDX-License-Identifier: Apache-2.0
// RefutedDevices: detects and remembers the fence devices that have reported a running machine as off. Such a device
// still fences, but its "off" shortens no delay until its configuration changes.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/node/heartbeat.hpp"

namespace duet::node {

class RefutedDevices : public Component {
 public:
  /// A refutation uses fields that older versions accept. It is stored as a StoreDevice whose id is this prefix plus
  /// the device's fingerprint, and is sent to the peer as `report_detail` in the report of a healthy device.
  static constexpr std::string_view record_prefix = "refuted-off-";
  static constexpr std::string_view report_detail = "it has reported a running node as off";

  RefutedDevices(Services& services, const Heartbeat& heartbeat)
      : Component{services}, states_{services.fencer.power_states()}, heartbeat_{heartbeat} {}

  void load(const StoreImage& stored);
  void poll();
  void said_off(const OffAnswer& answer);
  void said_off(const ObjectId& device, const BootId& boot);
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
  };
  [[nodiscard]] ObjectId record_of(const FenceDevice& device) const;

  PowerStates& states_;
  const Heartbeat& heartbeat_;
  std::map<ObjectId, Claim> claims_;  ///< for each device, the newest boot that it has reported as off
  std::uint64_t tick_back_ = 0;       ///< our newest heartbeat that corosync has delivered
  std::set<ObjectId> records_;
  std::set<ObjectId> devices_;  ///< the configured devices that are recorded as refuted
};

}  // namespace duet::node

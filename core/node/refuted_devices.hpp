// SPDX-License-Identifier: Apache-2.0
// RefutedDevices: finds and remembers the fence devices that have said "off" of a boot that was still running. Such a
// device still fences, but its answer shortens nothing until its configuration changes.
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
  /// Both forms use fields that older versions accept. On disk it is a StoreDevice whose id is this prefix and the
  /// device's fingerprint; for the peer it is this detail in the report of a healthy device.
  static constexpr std::string_view record_prefix = "refuted-off-";
  static constexpr std::string_view report_detail = "it has reported a running node as off";

  RefutedDevices(Services& services, const Heartbeat& heartbeat)
      : Component{services}, states_{services.fencer.power_states()}, heartbeat_{heartbeat} {}

  void load(const StoreImage& stored);
  void poll();
  void said_off(const OffAnswer& answer);
  void said_off(const ObjectId& device, const BootId& boot);
  /// For each message from corosync, in the order of the stream.
  void received(const StreamMessage& message);
  void refute(const ObjectId& device);

  [[nodiscard]] bool contains(const ObjectId& device) const { return devices_.contains(device); }
  [[nodiscard]] std::vector<std::string> warnings() const;

  void on_config_changed() override;

 private:
  struct Claim {
    BootId boot;
    Instant since;
    std::uint64_t tick = 0;  ///< the first own tick that is sent after the answer
  };
  [[nodiscard]] ObjectId record_of(const FenceDevice& device) const;

  PowerStates& states_;
  const Heartbeat& heartbeat_;
  std::map<ObjectId, Claim> claims_;  ///< by device: the newest boot that it has called off
  std::uint64_t tick_back_ = 0;       ///< the newest own tick that corosync has delivered
  std::set<ObjectId> records_;
  std::set<ObjectId> devices_;  ///< those that have a record
};

}  // namespace duet::node

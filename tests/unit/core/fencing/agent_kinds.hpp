// SPDX-License-Identifier: Apache-2.0
// One fence agent of each kind in Debian's fence-agents package, reduced to what Duet reads of its metadata.
#pragma once

#include <string>
#include <utility>

#include "core/fencing/device.hpp"

namespace duet::test {

inline const FenceAgents& agent_kinds() {
  const std::set<std::string> power{"on", "off", "reboot", "status", "monitor"};
  const std::set<std::string> listing{"on", "off", "reboot", "status", "monitor", "list"};
  static const FenceAgents agents{
      {"fence_apc", {listing, {{"ip", ""}, {"plug", ""}, {"port", ""}, {"delay", "0"}, {"disable_timeout", ""}}}},
      {"fence_emerson", {listing, {{"ip", ""}, {"plug", ""}, {"delay", "0"}, {"power_wait", "5"}}}},
      {"fence_ipmilan", {power, {{"ip", ""}, {"plug", ""}, {"port_as_ip", ""}, {"method", "onoff"}, {"delay", "0"}}}},
      {"fence_powerman", {power, {{"ip", ""}, {"plug", ""}, {"port_as_ip", ""}, {"delay", "3"}}}},
      {"fence_vmware", {power, {{"ip", ""}, {"plug", ""}, {"port_as_ip", ""}}}},
      {"fence_sbd", {listing, {{"plug", ""}, {"method", "cycle"}}}},
      {"fence_brocade", {{"on", "off", "status", "monitor", "list"}, {{"ip", ""}, {"plug", ""}}, true}},
      {"fence_scsi", {{"on", "off", "status", "monitor"}, {{"plug", ""}}, true}},
      {"fence_kdump", {{"off", "monitor"}, {{"nodename", ""}}}},
      {"fence_heuristics_ping", {{"on", "off", "reboot", "monitor"}, {{"method", "cycle"}}}},
      {"fence_rcd_serial", {{"reboot", "monitor"}, {{"method", "cycle"}}}},
  };
  return agents;
}

/// server1 and server4, with one device named "device".
inline ClusterConfig pair_with_device(const std::string& agent, Attributes parameters) {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{4}, "server4", {}}};
  config.devices = {{"device", agent, std::move(parameters), {}, {}}};
  return config;
}

inline std::vector<DeviceLevel> levels_against(const ClusterConfig& config, const std::string& node) {
  return device_levels(config, *config.node(node), "", {}, agent_kinds());
}

}  // namespace duet::test

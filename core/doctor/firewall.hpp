// SPDX-License-Identifier: Apache-2.0
// Compares the ports that a node needs with those that its firewalld opens. A closed port can have no symptom for a
// long time: lost host notices only slow a failover down.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/firewall_ports.hpp"
#include "core/doctor/doctor.hpp"
#include "core/setup/corosync_tree.hpp"

namespace duet::doctor {

struct FirewallZone {
  std::string name;
  std::vector<std::string> interfaces = {};
  bool has_sources = false;                    ///< the zone also matches packets by source address, on any interface
  std::vector<firewall::PortRange> open = {};  ///< the ports that are open to all senders or to some
  /// What is open after a reload or a reboot; absent if that could not be read.
  std::optional<std::vector<firewall::PortRange>> permanently_open = {};
};

struct Firewall {
  std::vector<FirewallZone> zones;  ///< the zones in use
  std::string default_zone;         ///< applies to the interfaces that no zone lists
  std::vector<unsigned> web_ports;  ///< where duet-webd listens beyond loopback
};

/// The UDP port of each link.
[[nodiscard]] std::vector<unsigned> corosync_ports(const setup::ConfEntry& conf);

/// `here` is the machine that `firewall` was read from; here.facts must be set.
void check_firewall(const Facts& facts, const Machine& here, const Firewall& firewall, Report& report);

}  // namespace duet::doctor

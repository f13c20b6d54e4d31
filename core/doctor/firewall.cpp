// SPDX-License-Identifier: Apache-2.0
// See firewall.hpp. A port counts as closed only if no zone that could apply opens it, and that is only a warning:
// a policy or a direct rule may still admit it.
#include "core/doctor/firewall.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/setup/corosync_links.hpp"
#include "core/setup/network.hpp"
#include "core/xvm/request.hpp"

namespace duet::doctor {

namespace {

constexpr unsigned first_link_port = 5405;

struct NeededPort {
  std::string_view protocol;
  unsigned port = 0;
  std::string_view purpose;
  std::string_view service = firewall::node_service;
  bool operator<(const NeededPort& other) const {
    return std::pair{protocol, port} < std::pair{other.protocol, other.port};
  }
};

unsigned port_or(std::string_view text, unsigned fallback) {
  const unsigned port = parse_number<unsigned>(text).value_or(0);
  return port == 0 ? fallback : port;
}

std::set<NeededPort> needed_ports(const Facts& facts, const Firewall& firewall) {
  std::set<NeededPort> needed{{"tcp", KnownNode{}.port, "duet-admind"}};
  for (const unsigned port : corosync_ports(setup::read_conf(facts.corosync_conf).value_or(setup::ConfEntry{}))) {
    needed.insert({"udp", port, "corosync"});
  }
  for (const unsigned port : firewall.web_ports) needed.insert({"tcp", port, "the status page", firewall::web_service});
  if (!facts.view) return needed;
  if (dlm_resource(facts.view->effective) != nullptr) needed.insert({"tcp", dlm_default_port, "DLM"});
  for (const FenceDevice& device : facts.view->effective.devices) {
    const unsigned port = port_or(device_parameter(device, "ipport"), xvm::default_port);
    if (sends_notices(device)) needed.insert({"udp", port, "the fence host's notices"});
    if (device.agent == "fence_xvm" && device_enabled(device)) {
      needed.insert({"tcp", port_or(device_parameter(device, "callback_port"), port), "the fence host's callback"});
    }
  }
  return needed;
}

/// The interfaces that share a network with the other node, or all interfaces if none does. An address that both nodes
/// have, as on a bridge for containers, does not count.
std::set<std::string> cluster_interfaces(const Facts& facts, const Machine& here) {
  std::set<std::string> all;
  std::set<std::string> shared;
  for (const AddressFact& own : here.facts->addresses) {
    all.insert(own.interface);
    const auto network = setup::parse_interface_address(own.address);
    for (const Machine& machine : facts.machines) {
      if (!network || !machine.facts || machine.name == here.name) continue;
      for (const AddressFact& theirs : machine.facts->addresses) {
        const auto other = setup::parse_interface_address(theirs.address);
        if (other && theirs.address != own.address && setup::in_network(other->address, *network)) {
          shared.insert(own.interface);
        }
      }
    }
  }
  return shared.empty() ? all : shared;
}

std::set<std::string> zones_of(const std::set<std::string>& interfaces, const Firewall& firewall) {
  std::set<std::string> names;
  for (const std::string& interface : interfaces) {
    const auto zone = std::find_if(firewall.zones.begin(), firewall.zones.end(), [&](const FirewallZone& one) {
      return std::ranges::contains(one.interfaces, interface);
    });
    names.insert(zone == firewall.zones.end() ? firewall.default_zone : zone->name);
  }
  return names;
}

bool admits(const std::vector<firewall::PortRange>& open, const NeededPort& needed) {
  return std::ranges::any_of(open,
                             [&](const firewall::PortRange& range) { return range.has(needed.protocol, needed.port); });
}

}  // namespace

std::vector<unsigned> corosync_ports(const setup::ConfEntry& conf) {
  std::vector<unsigned> ports;
  for (const unsigned link : setup::links_of(conf)) {
    const std::string* own = setup::find_link_option(conf, link, "mcastport");
    ports.push_back(port_or(own == nullptr ? std::string_view{} : *own, first_link_port + link));
  }
  if (ports.empty()) ports.push_back(first_link_port);
  return ports;
}

void check_firewall(const Facts& facts, const Machine& here, const Firewall& firewall, Report& report) {
  const std::set<std::string> zones = zones_of(cluster_interfaces(facts, here), firewall);
  if (zones.empty()) return;
  const std::string& zone = *zones.begin();
  for (const NeededPort& needed : needed_ports(facts, firewall)) {
    const std::string port = formatted("{} {} for {}", needed.protocol, needed.port, needed.purpose);
    bool is_open = false;
    bool stays_open = false;
    for (const FirewallZone& one : firewall.zones) {
      if (!one.has_sources && !zones.contains(one.name)) continue;
      is_open = is_open || admits(one.open, needed);
      stays_open = stays_open || admits(one.permanently_open.value_or(one.open), needed);
    }
    if (is_open && stays_open) {
      report.passed(Area::firewall, here.name, "firewalld opens " + port);
      continue;
    }
    report.warning({Code::port_closed, formatted("{}/{}", needed.port, needed.protocol)}, Area::firewall, here.name,
                   is_open ? formatted("firewalld opens {} only until its next reload or a reboot", port)
                           : formatted("firewalld's zone {} does not open {}", zone, port),
                   firewall::open_command(needed.service, needed.protocol, needed.port, zone));
  }
}

}  // namespace duet::doctor

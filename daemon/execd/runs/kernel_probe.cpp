// SPDX-License-Identifier: Apache-2.0
// See kernel_probe.hpp.
#include "daemon/execd/runs/kernel_probe.hpp"

#include <algorithm>
#include <filesystem>

#include "core/agentapi/ocf_agent.hpp"
#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"
#include "platform/net/network.hpp"
#include "platform/net/secondaries.hpp"

namespace duet::execd {

namespace {

bool lacks_address(const std::string& text) {
  const auto address = net::IpAddress::parse(text);
  const auto network = net::read_network();
  return address && network &&
         std::ranges::none_of(network->addresses, [&](const net::Address& held) { return held.address == *address; });
}

/// Only another gateway tells a route from the resource's, because interfaces and tables can have several names.
bool lacks_route(const std::string& destination, const std::string& gateway) {
  const std::string target = destination == "default" ? "0.0.0.0/0" : destination;
  const std::size_t slash = target.find('/');
  const auto address = net::IpAddress::parse(target.substr(0, slash));
  if (!address) return false;
  const auto prefix = slash == std::string::npos ? std::optional{address->max_prefix()}
                                                 : parse_ocf_number(target.substr(slash + 1), address->max_prefix());
  if (!prefix) return false;
  const auto via = net::IpAddress::parse(gateway);
  const auto routes = net::read_routes([&](const net::Route& route) {
    return route.prefix == *prefix && (!route.destination || route.destination->same_network(*address, *prefix)) &&
           (!via || !route.gateway || route.gateway == *via);
  });
  return routes && routes->empty();
}

}  // namespace

bool is_gone_from_kernel(const AgentRef& agent, const Attributes& parameters) {
  // A site's agent of the same name may do more, such as binding the address at a cloud provider.
  if (agent.provider != "heartbeat" && agent.provider != "duet") return false;
  const auto value = [&](const char* name) { return parameters.contains(name) ? parameters.at(name) : std::string{}; };
  // With these, the agent works in another namespace, on another address or in the firewall.
  for (const char* name : {"network_namespace", "unique_clone_address", "clusterip_hash", "mac"}) {
    if (!value(name).empty()) return false;
  }
  const AgentTraits& traits = traits_of(agent);
  if (traits.kind == AgentKind::route) return lacks_route(value("destination"), value("gateway"));
  return traits.kind == AgentKind::address && lacks_address(value(traits.parameter));
}

void remove_dead_interface_of(const AgentRef& agent, const Attributes& parameters) {
  const AgentTraits& traits = traits_of(agent);
  if (!traits.stop_needs_carrier) return;
  const auto value = [&](const char* name) { return parameters.contains(name) ? parameters.at(name) : std::string{}; };
  std::string name = value(traits.parameter);
  if (name.empty()) name = value("vlan_interface") + "." + value("vlan_id");
  auto netlink = net::NetlinkSocket::open();
  const net::Network network = net::read_network().value_or(net::Network{});
  const net::Link* link = network.find_link(std::string_view{name});
  if (!netlink || link == nullptr || link->usable()) return;
  // The agent marks the interfaces that are its own.
  if (std::error_code ignored;
      std::filesystem::exists(formatted("/run/resource-agents/{}.{}", agent.type, name), ignored))
    static_cast<void>(net::remove_link(*netlink, link->index));
}

void keep_secondaries_of(const AgentRef& agent, const Attributes& parameters) {
  constexpr Duration lock_patience = 50ms;  // the loop must not wait for an agent that hangs
  const char* const name = agent.address_parameter();
  if (name == nullptr || !parameters.contains(name)) return;
  const auto address = net::IpAddress::parse(parameters.at(name));
  if (!address || address->family() != net::Family::ipv4) return;
  const net::Network network = net::read_network().value_or(net::Network{});
  for (const net::Address& held : network.addresses) {
    const net::Link* link = held.address == *address ? network.find_link(held.link_index) : nullptr;
    if (link == nullptr) continue;
    // A secondary address becomes the first when that one stops at the same time.
    const auto is_other_secondary = [&](const net::Address& other) {
      return other.secondary && other.link_index == held.link_index && other.address != held.address &&
             other.address->same_network(*address, held.prefix);
    };
    if (!held.secondary || std::ranges::any_of(network.addresses, is_other_secondary))
      net::SecondaryGuard{link->name, lock_patience}.leave_on();
  }
}

}  // namespace duet::execd

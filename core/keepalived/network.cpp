// SPDX-License-Identifier: Apache-2.0
// See network.hpp.
#include "core/keepalived/network.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

constexpr std::size_t longest_interface = 15;  ///< also with its label

std::optional<Address> with_prefix(std::string_view text) {
  const std::size_t slash = text.find('/');
  const auto ip = net::parse_address(text.substr(0, slash));
  if (!ip) return std::nullopt;
  const auto prefix =
      slash == std::string_view::npos ? ip->max_prefix() : parse_between(text.substr(slash + 1), 0U, ip->max_prefix());
  if (!prefix) return std::nullopt;
  return Address{.place = {}, .ip = *ip, .prefix = *prefix};
}

std::string network_of(const Address& address) {
  return formatted("{}/{}", address.ip.with_host_bits(address.prefix, false).to_string(), address.prefix);
}

/// Duet's labels are INTERFACE:TEXT.
void set_label(Address& address, const std::string& label, const Statement& line, Findings& findings) {
  if (label.empty() || label == address.interface) return;
  const std::string own = label.substr(label.rfind(':') + 1);
  const std::string whole = formatted("{}:{}", address.interface, own);
  if (is_interface_name(own) && whole.size() <= longest_interface) address.label = own;
  if (whole == label && !address.label.empty()) return;
  note(findings, Fate::differs, line,
       formatted("the label {} {}", label, address.label.empty() ? "is left out" : "becomes " + whole));
}

}  // namespace

bool is_interface_name(std::string_view name) {
  return !name.empty() && name.size() <= longest_interface && name != "." && name != ".." &&
         std::ranges::all_of(name, [](char c) { return c > ' ' && c < 0x7F && c != '/' && c != ':'; });
}

std::optional<Address> read_address(const Statement& line, std::string_view interface, Findings& findings) {
  const auto lost = [&](std::string_view why) {
    note(findings, Fate::lost, line, why);
    return std::nullopt;
  };
  auto address = with_prefix(line.keyword());
  if (!address || address->prefix == 0 || address->ip.is_unspecified() || address->ip.is_multicast() ||
      address->ip.is_loopback() || line.has_block) {
    return lost("it is no floating address, as 192.0.2.10 or 192.0.2.10/24 would be");
  }
  address->place = line.place;
  address->interface = interface;
  const bool is_ipv4 = address->ip.family() == net::Family::ipv4;
  std::string label;
  // keepalived keeps a lone IPv6 address from becoming the source of the node's own connections.
  std::string lifetime = address->prefix == 128 ? "0" : "forever";
  for (std::size_t i = 1; i < line.words.size(); ++i) {
    const std::string& option = line.words[i];
    const std::string value{line.word(i + 1)};
    if (option == "noprefixroute") {
      address->parameters.emplace_back("noprefixroute=true");
      continue;
    }
    if (option == "no_track") {
      note(findings, Fate::differs, line, "in spite of no_track, Duet restores the address and heeds its carrier");
      continue;
    }
    if (option == "dev" && is_interface_name(value)) {
      address->interface = value;
    } else if (option == "label" && !value.empty()) {
      label = is_ipv4 ? value : "";
    } else if ((option == "brd" || option == "broadcast") && is_ipv4 &&
               (value == "+" || value == "-" || (net::parse_address(value) && !value.contains(':')))) {
      if (value != "+") address->parameters.push_back("broadcast=" + value);
    } else if (option == "preferred_lft" && (value == "forever" || parse_number<std::uint32_t>(value))) {
      lifetime = value;
    } else if (option != "scope" || (is_ipv4 && value != "global" && value != "universe" && value != "0")) {
      return lost(formatted("Duet's addresses have nothing for '{}'", trimmed(formatted("{} {}", option, value))));
    }
    ++i;
  }
  if (!is_ipv4 && lifetime != "forever") address->parameters.push_back("preferred_lft=" + lifetime);
  set_label(*address, label, line, findings);
  note(findings, Fate::carried_over, line,
       address->interface.empty() ? "an address" : formatted("an address on {}", address->interface));
  return address;
}

std::optional<Route> read_route(const Statement& line, const std::vector<Address>& addresses, Findings& findings) {
  const auto lost = [&](std::string_view why) {
    findings.push_back({Fate::lost, line.place, formatted("{}: {}", line.text, why)});
    return std::nullopt;
  };
  Route route{line.place};
  bool has_gateway = false;
  bool is_in_main_table = true;
  std::string_view scope;
  for (std::size_t i = 0; i < line.words.size(); ++i) {
    const std::string& word = line.words[i];
    const std::string value{line.word(i + 1)};
    if (const auto to = with_prefix(word); to && route.destination.empty()) {
      route.destination = network_of(*to);
    } else if (word == "default" || word == "default6") {
      route.destination =
          line.text.contains(':') || line.text.contains("inet6") || word == "default6" ? "::/0" : "0.0.0.0/0";
    } else if (word == "no_track") {
      route.is_tracked = false;
    } else if ((word == "via" || word == "gw" || word == "src") && net::parse_address(value)) {
      has_gateway = has_gateway || word != "src";
      route.parameters.push_back((word == "src" ? "source=" : "gateway=") + line.words[++i]);
    } else if ((word == "dev" || word == "oif") && is_interface_name(value)) {
      route.device = line.words[++i];
    } else if (word == "table" && (parse_number<std::uint32_t>(value) || plain_name(value) == value)) {
      is_in_main_table = value == "main" || value == "254";
      route.parameters.push_back("table=" + line.words[++i]);
    } else if (word == "scope") {
      scope = line.word(++i);
    } else if (word != "to" && word != "unicast" && word != "add" && word != "inet" && word != "inet6") {
      return lost(formatted("ocf:heartbeat:Route has nothing for '{}'", word));
    }
  }
  if (route.destination.empty() || (!has_gateway && route.device.empty()) || line.has_block) {
    return lost("a route needs a destination, and a gateway or a device");
  }
  if (!scope.empty() && (has_gateway ? scope != "global" && scope != "universe" : scope != "link")) {
    return lost("ocf:heartbeat:Route cannot set that scope");
  }
  // keepalived puts its route in front of an equal one. The agent runs `ip route add`, which fails then.
  const auto is_its_network = [&](const Address& address) { return network_of(address) == route.destination; };
  if (is_in_main_table && std::ranges::any_of(addresses, is_its_network)) {
    return lost("ocf:heartbeat:Route cannot add a second route to the network of an address");
  }
  const bool is_default = is_in_main_table && route.destination.ends_with("/0");
  findings.push_back(
      {is_default ? Fate::differs : Fate::carried_over, line.place,
       formatted("{}: a route{}", line.text,
                 is_default ? ", which cannot start beside another default route without a metric" : "")});
  return route;
}

}  // namespace duet::keepalived

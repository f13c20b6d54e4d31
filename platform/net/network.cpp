// SPDX-License-Identifier: Apache-2.0
// rtnetlink(7): RTM_*LINK and RTM_*ADDR as values of ours, and the choice of an interface.
#include "platform/net/network.hpp"

#include <linux/if.h>
#include <linux/if_addr.h>
#include <linux/if_arp.h>
#include <linux/if_link.h>
#include <linux/neighbour.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <map>

#include "core/base/text.hpp"

namespace duet::net {

namespace {

template <class T>
ByteView view_of(const T& value) {
  return {reinterpret_cast<const std::uint8_t*>(&value), sizeof value};
}

template <class T>
std::optional<T> read_body(ByteView payload) {
  if (payload.size() < sizeof(T)) return std::nullopt;
  T body{};
  std::memcpy(&body, payload.data(), sizeof body);
  return body;
}

template <class T>
ByteView behind(ByteView payload) {
  const std::size_t size = (sizeof(T) + 3U) & ~std::size_t{3};
  return payload.subspan(std::min(size, payload.size()));
}

std::string text_of(ByteView value) {
  const auto end = std::find(value.begin(), value.end(), std::uint8_t{0});
  return std::string{value.begin(), end};
}

void read_link_attribute(const NetlinkAttribute& attribute, Link& link) {
  if (attribute.type == IFLA_IFNAME) link.name = text_of(attribute.value);
  if (attribute.type == IFLA_ADDRESS && attribute.value.size() == link.mac.size() && link.ethernet) {
    std::copy(attribute.value.begin(), attribute.value.end(), link.mac.begin());
  }
  if (attribute.type == IFLA_MTU) link.mtu = read_body<std::uint32_t>(attribute.value).value_or(0);
}

struct AddressParts {
  std::optional<IpAddress> local;
  std::optional<IpAddress> address;
  std::uint32_t flags = 0;
};

void read_address_attribute(const NetlinkAttribute& attribute, AddressParts& parts) {
  if (attribute.type == IFA_LOCAL) parts.local = IpAddress::from_bytes(attribute.value);
  if (attribute.type == IFA_ADDRESS) parts.address = IpAddress::from_bytes(attribute.value);
  if (attribute.type == IFA_FLAGS) parts.flags = read_body<std::uint32_t>(attribute.value).value_or(parts.flags);
}

}  // namespace

std::string to_string(const MacAddress& mac) {
  std::string text;
  for (const std::uint8_t& byte : mac) text += (text.empty() ? "" : ":") + to_hex({&byte, 1});
  return text;
}

std::uint64_t to_number(const MacAddress& mac) {
  std::uint64_t number = 0;
  for (const std::uint8_t byte : mac) number = number << 8 | byte;
  return number;
}

MacAddress mac_of_number(std::uint64_t number) {
  MacAddress mac{};
  for (auto byte = mac.rbegin(); byte != mac.rend(); ++byte, number >>= 8) *byte = static_cast<std::uint8_t>(number);
  return mac;
}

std::set<MacAddress> macs_in(std::string_view numbers) {
  std::set<MacAddress> macs;
  for (const std::string& word : split_at_blanks(numbers))
    macs.insert(mac_of_number(std::strtoull(word.c_str(), nullptr, 16)));
  return macs;
}

const Link* Network::find_link(int index) const {
  const auto at = std::find_if(links.begin(), links.end(), [index](const Link& link) { return link.index == index; });
  return at == links.end() ? nullptr : &*at;
}

const Link* Network::find_link(std::string_view name) const {
  const auto at = std::find_if(links.begin(), links.end(), [name](const Link& link) { return link.name == name; });
  return at == links.end() ? nullptr : &*at;
}

std::optional<Link> parse_link(ByteView payload) {
  const auto body = read_body<ifinfomsg>(payload);
  // Bridges announce the state of their ports with AF_BRIDGE under the same message type.
  if (!body || body->ifi_family != AF_UNSPEC || body->ifi_index <= 0) return std::nullopt;
  Link link;
  link.index = body->ifi_index;
  link.up = (body->ifi_flags & IFF_UP) != 0;
  link.carrier = link.up && (body->ifi_flags & IFF_LOWER_UP) != 0;
  link.loopback = (body->ifi_flags & IFF_LOOPBACK) != 0;
  link.ethernet = body->ifi_type == ARPHRD_ETHER;
  link.in_bond = (body->ifi_flags & IFF_SLAVE) != 0;
  link.resolves = (body->ifi_flags & IFF_NOARP) == 0;
  const auto attributes = split_attributes(behind<ifinfomsg>(payload));
  if (!attributes) return std::nullopt;
  for (const NetlinkAttribute& attribute : *attributes) read_link_attribute(attribute, link);
  if (link.name.empty()) return std::nullopt;
  return link;
}

std::optional<Address> parse_address(ByteView payload) {
  const auto body = read_body<ifaddrmsg>(payload);
  if (!body || (body->ifa_family != AF_INET && body->ifa_family != AF_INET6)) return std::nullopt;
  const auto attributes = split_attributes(behind<ifaddrmsg>(payload));
  if (!attributes) return std::nullopt;
  AddressParts parts;
  parts.flags = body->ifa_flags;
  for (const NetlinkAttribute& attribute : *attributes) read_address_attribute(attribute, parts);
  Address result;
  result.link_index = static_cast<int>(body->ifa_index);
  // With a peer (point to point) IFA_ADDRESS is the peer's; IFA_LOCAL is always our own.
  result.address = parts.local ? parts.local : parts.address;
  result.prefix = body->ifa_prefixlen;
  if (!result.address || result.prefix > result.address->max_prefix()) return std::nullopt;
  if ((result.address->family() == Family::ipv4) != (body->ifa_family == AF_INET)) return std::nullopt;
  const bool v6 = body->ifa_family == AF_INET6;
  result.secondary = !v6 && (parts.flags & IFA_F_SECONDARY) != 0;
  result.tentative = v6 && (parts.flags & IFA_F_TENTATIVE) != 0;
  result.duplicate = v6 && (parts.flags & IFA_F_DADFAILED) != 0;
  return result;
}

Result<std::vector<Link>> read_links(NetlinkSocket& netlink) {
  std::vector<Link> links;
  const ifinfomsg body{};
  NetlinkMessage request{RTM_GETLINK, NLM_F_REQUEST | NLM_F_DUMP, view_of(body)};
  // Without the counters an entry is a third as long.
  request.attribute(IFLA_EXT_MASK, std::uint32_t{RTEXT_FILTER_SKIP_STATS});
  DUET_TRY(netlink.dump(
      request, "list interfaces", [&] { links.clear(); },
      [&](const NetlinkView& view) {
        if (view.type != RTM_NEWLINK) return;
        if (auto link = parse_link(view.payload)) links.push_back(std::move(*link));
      }));
  return links;
}

Result<Network> read_network(NetlinkSocket& netlink) {
  Network network;
  network.links = DUET_TRY(read_links(netlink));
  const ifaddrmsg body{};
  NetlinkMessage request{RTM_GETADDR, NLM_F_REQUEST | NLM_F_DUMP, view_of(body)};
  DUET_TRY(netlink.dump(
      request, "list addresses", [&] { network.addresses.clear(); },
      [&](const NetlinkView& view) {
        if (view.type != RTM_NEWADDR) return;
        if (auto address = parse_address(view.payload)) network.addresses.push_back(*address);
      }));
  return network;
}

Result<Network> read_network() {
  auto netlink = DUET_TRY(NetlinkSocket::open());
  return read_network(netlink);
}

Result<void> add_address(NetlinkSocket& netlink, const NewAddress& address) {
  const bool v4 = address.address.family() == Family::ipv4;
  ifaddrmsg body{};
  body.ifa_family = v4 ? AF_INET : AF_INET6;
  body.ifa_prefixlen = static_cast<std::uint8_t>(address.prefix);
  body.ifa_index = static_cast<unsigned>(address.link_index);
  NetlinkMessage request{RTM_NEWADDR, NLM_F_REQUEST | NLM_F_ACK | NLM_F_CREATE | NLM_F_EXCL, view_of(body)};
  request.attribute(IFA_LOCAL, address.address.bytes());
  request.attribute(IFA_ADDRESS, address.address.bytes());
  std::uint32_t flags = address.no_prefix_route ? IFA_F_NOPREFIXROUTE : 0U;
  if (v4) {
    if (address.broadcast) request.attribute(IFA_BROADCAST, address.broadcast->bytes());
    if (!address.label.empty()) request.attribute(IFA_LABEL, address.label);
  } else {
    if (address.no_duplicate_detection) flags |= IFA_F_NODAD;
    if (address.preferred_lifetime_s) {
      ifa_cacheinfo lifetime{};
      lifetime.ifa_prefered = *address.preferred_lifetime_s;
      lifetime.ifa_valid = UINT32_MAX;
      request.attribute(IFA_CACHEINFO, view_of(lifetime));
    }
  }
  if (flags != 0) request.attribute(IFA_FLAGS, flags);
  return netlink.execute(request, "add address " + address.address.to_string());
}

Result<void> remove_address(NetlinkSocket& netlink, const Address& address) {
  ifaddrmsg body{};
  body.ifa_family = address.address->family() == Family::ipv4 ? AF_INET : AF_INET6;
  body.ifa_prefixlen = static_cast<std::uint8_t>(address.prefix);
  body.ifa_index = static_cast<unsigned>(address.link_index);
  NetlinkMessage request{RTM_DELADDR, NLM_F_REQUEST | NLM_F_ACK, view_of(body)};
  request.attribute(IFA_LOCAL, address.address->bytes());
  return netlink.execute(request, "remove address " + address.address->to_string());
}

Result<void> set_link_up(NetlinkSocket& netlink, int link_index) {
  ifinfomsg body{};
  body.ifi_index = link_index;
  body.ifi_flags = IFF_UP;
  body.ifi_change = IFF_UP;
  NetlinkMessage request{RTM_NEWLINK, NLM_F_REQUEST | NLM_F_ACK, view_of(body)};
  return netlink.execute(request, "set interface up");
}

Result<void> remove_link(NetlinkSocket& netlink, int link_index) {
  ifinfomsg body{};
  body.ifi_index = link_index;
  NetlinkMessage request{RTM_DELLINK, NLM_F_REQUEST | NLM_F_ACK, view_of(body)};
  return netlink.execute(request, "remove interface");
}

Result<int> find_route(NetlinkSocket& netlink, const IpAddress& address) {
  rtmsg body{};
  body.rtm_family = address.family() == Family::ipv4 ? AF_INET : AF_INET6;
  body.rtm_dst_len = static_cast<unsigned char>(address.max_prefix());
  NetlinkMessage request{RTM_GETROUTE, NLM_F_REQUEST | NLM_F_ACK, view_of(body)};
  request.attribute(RTA_DST, address.bytes());
  const std::string what = "route to " + address.to_string();
  std::optional<std::uint32_t> index;
  DUET_TRY(netlink.execute(request, what, [&](const NetlinkView& view) {
    const auto attributes = view.type == RTM_NEWROUTE ? split_attributes(behind<rtmsg>(view.payload)) : std::nullopt;
    if (!attributes) return;
    for (const NetlinkAttribute& attribute : *attributes) {
      if (attribute.type == RTA_OIF) index = read_body<std::uint32_t>(attribute.value);
    }
  }));
  if (!index) return fail(Errc::backend, what, "it leads to no interface");
  return static_cast<int>(*index);
}

Result<std::vector<Route>> read_routes(const std::function<bool(const Route&)>& wanted) {
  auto netlink = DUET_TRY(NetlinkSocket::open());
  std::vector<Route> routes;
  bool whole = true;
  const auto take = [&](const NetlinkView& view) {
    if (view.type != RTM_NEWROUTE) return;
    const auto body = read_body<rtmsg>(view.payload);
    const auto attributes = split_attributes(behind<rtmsg>(view.payload));
    whole = whole && body && attributes;
    if (!whole || (body->rtm_family != AF_INET && body->rtm_family != AF_INET6)) return;
    Route route{.prefix = body->rtm_dst_len};
    for (const NetlinkAttribute& attribute : *attributes) {
      if (attribute.type == RTA_DST) route.destination = IpAddress::from_bytes(attribute.value);
      if (attribute.type == RTA_GATEWAY) route.gateway = IpAddress::from_bytes(attribute.value);
    }
    if (wanted(route)) routes.push_back(route);
  };
  const rtmsg all{};
  NetlinkMessage request{RTM_GETROUTE, NLM_F_REQUEST | NLM_F_DUMP, view_of(all)};
  DUET_TRY(netlink.dump(
      request, "list routes", [&] { routes.clear(); }, take));
  if (!whole) return fail(Errc::malformed, "list routes", "an entry cannot be read");
  return routes;
}

Result<std::vector<Neighbour>> read_neighbours() {
  auto netlink = DUET_TRY(NetlinkSocket::open());
  std::vector<Neighbour> neighbours;
  const auto take = [&](const NetlinkView& view) {
    const auto body = read_body<ndmsg>(view.payload);
    const auto attributes = split_attributes(behind<ndmsg>(view.payload));
    // Entries of groups have the state NOARP.
    if (view.type != RTM_NEWNEIGH || !body || !attributes || (body->ndm_state & NUD_NOARP) != 0) return;
    std::optional<IpAddress> address;
    std::optional<MacAddress> mac;
    nda_cacheinfo ages{};
    for (const NetlinkAttribute& attribute : *attributes) {
      if (attribute.type == NDA_DST) address = IpAddress::from_bytes(attribute.value);
      if (attribute.type == NDA_LLADDR) mac = read_body<MacAddress>(attribute.value);
      if (attribute.type == NDA_CACHEINFO) ages = read_body<nda_cacheinfo>(attribute.value).value_or(ages);
    }
    if (address && mac) neighbours.push_back({body->ndm_ifindex, *address, *mac, ages.ndm_confirmed});
  };
  const ndmsg all{};
  NetlinkMessage request{RTM_GETNEIGH, NLM_F_REQUEST | NLM_F_DUMP, view_of(all)};
  DUET_TRY(netlink.dump(
      request, "list neighbours", [&] { neighbours.clear(); }, take));
  std::ranges::stable_sort(neighbours, {}, &Neighbour::confirmed_ago);
  return neighbours;
}

std::vector<Address> oldest_first(const std::vector<Address>& addresses, std::size_t room) {
  if (addresses.size() <= room) return addresses;
  std::map<std::pair<int, Family>, std::size_t> counts;
  std::multimap<std::size_t, Address> by_age;
  const auto add = [&](const Address& one, Family family) {
    if (one.address && one.address->family() == family) by_age.emplace(counts[{one.link_index, family}]++, one);
  };
  // The kernel appends a new IPv4 address to its list, and puts a new IPv6 address in front.
  for (const Address& one : addresses) add(one, Family::ipv4);
  std::for_each(addresses.rbegin(), addresses.rend(), [&](const Address& one) { add(one, Family::ipv6); });
  std::vector<Address> sorted;
  sorted.reserve(by_age.size());
  for (const auto& [age, one] : by_age) sorted.push_back(one);
  return sorted;
}

std::optional<Connection> find_connection(const Network& network, const IpAddress& address, const Link* only) {
  std::optional<Connection> best;
  for (const Address& entry : network.addresses) {
    if (*entry.address == address || !entry.address->same_network(address, entry.prefix)) continue;
    const Link* link = network.find_link(entry.link_index);
    if (link == nullptr) continue;
    if (only != nullptr ? link->index != only->index : !link->up || link->loopback) continue;
    const bool better =
        !best || entry.prefix > best->prefix || (entry.prefix == best->prefix && link->index < best->link->index);
    if (better) best = Connection{link, entry.prefix};
  }
  return best;
}

}  // namespace duet::net

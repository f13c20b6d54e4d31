// SPDX-License-Identifier: Apache-2.0
// The set of sockets follows what rtnetlink says of interfaces and addresses; epoll makes one descriptor of them.
#include "platform/net/multicast_listener.hpp"

#include <net/if.h>
#include <sys/epoll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

namespace duet::net {

namespace {

constexpr int hops = 2;                   ///< of what is sent to the group: as the agents
constexpr int loopback_index = 1;         ///< the kernel makes lo first in every network namespace
constexpr std::size_t places_max = 64;    ///< a host of containers has hundreds of interfaces; the first are its own
constexpr std::size_t ready_at_once = 8;  ///< the others have their turn at the next call

IpAddress all_hosts(Family family) {
  return *IpAddress::parse(family == Family::ipv4 ? "224.0.0.1" : "ff02::1");
}

std::uint32_t interface_of(msghdr& header) {
  for (cmsghdr* part = CMSG_FIRSTHDR(&header); part != nullptr; part = CMSG_NXTHDR(&header, part)) {
    if (part->cmsg_level == IPPROTO_IP && part->cmsg_type == IP_PKTINFO) {
      in_pktinfo info{};
      std::memcpy(&info, CMSG_DATA(part), sizeof info);
      return static_cast<std::uint32_t>(info.ipi_ifindex);
    }
    if (part->cmsg_level == IPPROTO_IPV6 && part->cmsg_type == IPV6_PKTINFO) {
      in6_pktinfo info{};
      std::memcpy(&info, CMSG_DATA(part), sizeof info);
      return info.ipi6_ifindex;
    }
  }
  return 0;
}

std::string name_of(int index) {
  std::array<char, IF_NAMESIZE> name{};
  return if_indextoname(static_cast<unsigned>(index), name.data()) != nullptr ? name.data() : "";
}

}  // namespace

Result<MulticastListener> MulticastListener::open(MulticastSettings settings) {
  if (!settings.group.is_multicast()) {
    return fail(Errc::invalid_argument, settings.group.to_string() + " is not a multicast address");
  }
  UniqueFd ready{epoll_create1(EPOLL_CLOEXEC)};
  if (!ready) return fail(Errc::backend, "epoll", std::strerror(errno));
  MulticastListener listener{std::move(settings), std::move(ready)};
  DUET_TRY(listener.refresh());
  return listener;
}

std::set<int> MulticastListener::choose_links(NetlinkSocket& netlink, const std::vector<Link>& links) const {
  if (!settings_.interface.empty()) {
    const auto index = static_cast<int>(if_nametoindex(settings_.interface.c_str()));
    return index == 0 ? std::set<int>{} : std::set<int>{index};
  }
  if (!settings_.everywhere) {
    if (const auto index = find_route(netlink, settings_.group)) return {*index};
  }
  std::set<int> all;
  for (const Link& link : links) {
    if (link.up && !link.loopback) all.insert(link.index);
  }
  return all;
}

/// The groups first. The one that is not bound to a link is there also while there is no interface: nobody else is to
/// get the port.
std::vector<Place> MulticastListener::choose_places(const std::vector<Address>& addresses) const {
  std::vector<IpAddress> groups{settings_.group};
  if (settings_.all_hosts) groups.push_back(all_hosts(settings_.group.family()));
  std::vector<Place> places;
  const auto add = [&places](const Place& place) {
    const bool known = std::ranges::contains(places, place);
    if (!known && places.size() < places_max) places.push_back(place);
  };
  for (const IpAddress& group : groups) {
    if (!per_link(group)) add({group, 0});
    for (const int index : links_) add(place_on(group, index));
  }
  for (const Address& own : oldest_first(addresses, places_max - places.size())) {
    const bool wanted = own.address->family() == settings_.group.family() && links_.contains(own.link_index);
    if (wanted) add(place_on(*own.address, own.link_index));
  }
  return places;
}

Result<void> MulticastListener::listen_at(const Place& place) {
  if (sockets_.contains(place)) return {};
  auto fd = DUET_TRY(open_at(place, settings_.port));
  epoll_event event{};
  event.events = EPOLLIN;
  event.data.fd = fd.get();
  if (epoll_ctl(ready_.get(), EPOLL_CTL_ADD, fd.get(), &event) != 0) {
    return fail(Errc::backend, "epoll", std::strerror(errno));
  }
  sockets_.emplace(place, std::move(fd));
  return {};
}

/// 0, or errno of what will not pass by waiting.
int MulticastListener::join(const Place& place, int fd, const std::set<int>& before) {
  // Memberships of interfaces that are gone vanished with them; leaving those fails, which is right.
  for (const int index : before) static_cast<void>(change_membership(fd, place.address, index, false));
  int trouble = 0;
  for (const int index : links_) {
    if (place != place_on(place.address, index)) continue;
    const int error = change_membership(fd, place.address, index, true);
    if (error == 0 && place.address == settings_.group) joined_.insert(index);
    if (error != 0 && error != ENODEV && error != EADDRNOTAVAIL) trouble = error;
  }
  return trouble;
}

Result<std::vector<std::string>> MulticastListener::refresh() {
  auto netlink = DUET_TRY(NetlinkSocket::open());
  const auto network = DUET_TRY(read_network(netlink));
  const std::set<int> before = std::exchange(links_, choose_links(netlink, network.links));
  const std::vector<Place> places = choose_places(network.addresses);
  std::erase_if(sockets_, [&places](const auto& entry) { return !std::ranges::contains(places, entry.first); });
  std::optional<Error> trouble;
  for (const Place& place : places) {
    const auto opened = listen_at(place);
    // An address that has gone meanwhile, or is still being checked for a duplicate, has its turn next time.
    if (!opened && opened.error().code != Errc::not_found) trouble = opened.error();
  }
  joined_.clear();
  int refused = 0;
  for (const auto& [place, fd] : sockets_) {
    if (!place.address.is_multicast()) continue;
    if (const int error = join(place, fd.get(), before); error != 0) refused = error;
  }
  if (trouble) return std::unexpected{std::move(*trouble)};
  if (joined_.empty() && refused != 0) {
    return fail(Errc::backend, "joining " + settings_.group.to_string(), std::strerror(refused));
  }
  std::vector<std::string> names;
  for (const int index : joined_) names.push_back(name_of(index));
  return names;
}

void MulticastListener::receive(std::size_t most, std::size_t size,
                                const std::function<void(const MulticastDatagram&)>& take) {
  // The kernel hands out those that are ready in turn, so that a flood of one address holds up no other.
  std::array<epoll_event, ready_at_once> ready{};
  const int count = epoll_wait(ready_.get(), ready.data(), static_cast<int>(ready.size()), 0);
  for (int i = 0; i < count; ++i) {
    const std::size_t share = std::max<std::size_t>(1, most / static_cast<std::size_t>(count));
    receive_at(ready.at(static_cast<std::size_t>(i)).data.fd, share, size, take);
  }
}

void MulticastListener::receive_at(int fd, std::size_t most, std::size_t size,
                                   const std::function<void(const MulticastDatagram&)>& take) {
  buffer_.resize(size + 1);
  for (std::size_t count = 0; count < most; ++count) {
    // Cleared for each: what an earlier one left must not complete a short one (X2).
    std::fill(buffer_.begin(), buffer_.end(), std::uint8_t{0});
    sockaddr_storage from{};
    alignas(cmsghdr) std::array<std::uint8_t, 256> control{};
    iovec part{buffer_.data(), buffer_.size()};
    msghdr header{};
    header.msg_name = &from;
    header.msg_namelen = sizeof from;
    header.msg_iov = &part;
    header.msg_iovlen = 1;
    header.msg_control = control.data();
    header.msg_controllen = control.size();
    const ssize_t got = recvmsg(fd, &header, MSG_DONTWAIT);
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) return;
    // Everything else concerns one datagram (or an ICMP error for an answer that we never send).
    if (got < 0 || (from.ss_family != AF_INET && from.ss_family != AF_INET6)) continue;
    MulticastDatagram datagram{ByteView{buffer_}.first(static_cast<std::size_t>(got)),
                               address_of(reinterpret_cast<const sockaddr*>(&from)), interface_of(header), false};
    datagram.from_here = datagram.interface == loopback_index;
    if (!datagram.from_here && !links_.contains(static_cast<int>(datagram.interface))) {
      ++elsewhere_;
      continue;
    }
    take(datagram);
  }
}

void MulticastListener::send(const IpAddress& to, ByteView bytes) const {
  if (to.family() != settings_.group.family()) return;
  const bool by_interface = to.is_multicast() || to.is_link_local();
  for (const int index : by_interface ? joined_ : std::set<int>{0}) {
    // That of the group sends, too: the kernel gives its datagrams the address of the interface.
    const auto socket = std::find_if(sockets_.begin(), sockets_.end(), [&](const auto& entry) {
      const Place& place = entry.first;
      return place.address == settings_.group && (place.index == 0 || index == 0 || place.index == index);
    });
    if (socket == sockets_.end()) continue;
    const int fd = socket->second.get();
    if (to.is_multicast()) send_out_of(fd, index);
    const SocketAddress target = socket_address(to, settings_.port, index);
    static_cast<void>(sendto(fd, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL,
                             reinterpret_cast<const sockaddr*>(&target.storage), target.length));
  }
}

/// Where the next multicast datagram goes.
void MulticastListener::send_out_of(int fd, int index) const {
  const auto set = [fd](int level, int option, const auto& value) {
    static_cast<void>(setsockopt(fd, level, option, &value, sizeof value));
  };
  if (settings_.group.family() == Family::ipv4) {
    ip_mreqn interface {};
    interface.imr_ifindex = index;
    set(IPPROTO_IP, IP_MULTICAST_IF, interface);
    set(IPPROTO_IP, IP_MULTICAST_TTL, hops);
  } else {
    set(IPPROTO_IPV6, IPV6_MULTICAST_IF, index);
    set(IPPROTO_IPV6, IPV6_MULTICAST_HOPS, hops);
  }
}

}  // namespace duet::net

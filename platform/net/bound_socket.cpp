// SPDX-License-Identifier: Apache-2.0
// ip(7) and ipv6(7): packet information for where a datagram came in, memberships by interface index.
#include "platform/net/bound_socket.hpp"

#include <cerrno>
#include <cstring>
#include <string>

namespace duet::net {

namespace {

/// A burst of 10,000 datagrams of 176 bytes is not to push out a good one.
constexpr int datagram_buffer = 1024 * 1024;

bool set(int fd, int level, int option, int value) {
  return setsockopt(fd, level, option, &value, sizeof value) == 0;
}

bool prepare(int fd, Family family) {
  // Cut down to net.core.rmem_max without CAP_NET_ADMIN; good either way.
  if (!set(fd, SOL_SOCKET, SO_RCVBUFFORCE, datagram_buffer)) set(fd, SOL_SOCKET, SO_RCVBUF, datagram_buffer);
  // Else it would take what others on this machine have joined, on any interface.
  if (family == Family::ipv4) return set(fd, IPPROTO_IP, IP_PKTINFO, 1) && set(fd, IPPROTO_IP, IP_MULTICAST_ALL, 0);
  return set(fd, IPPROTO_IPV6, IPV6_RECVPKTINFO, 1) && set(fd, IPPROTO_IPV6, IPV6_MULTICAST_ALL, 0);
}

Error error_of(int code, const std::string& what) {
  Error error{Errc::backend, what, std::strerror(code), ""};
  if (code == EADDRNOTAVAIL || code == ENODEV) error.code = Errc::not_found;
  if (code == EADDRINUSE) {
    error.code = Errc::busy;
    error.fix = "fence_virtd, another duet-virtd or duetd may be using the port; ss -ulpn shows the process";
  }
  return error;
}

}  // namespace

bool per_link(const IpAddress& address) {
  if (address.family() == Family::ipv4) return false;
  constexpr int link_scope = 2;  // RFC 4291, 2.7
  return address.is_multicast() ? (address.bytes()[1] & 0xF) <= link_scope : address.is_link_local();
}

Place place_on(const IpAddress& address, int index) {
  return {address, per_link(address) ? index : 0};
}

Result<UniqueFd> open_at(const Place& place, std::uint16_t port) {
  const Family family = place.address.family();
  UniqueFd fd{socket(family == Family::ipv4 ? AF_INET : AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
  if (!fd || !prepare(fd.get(), family)) return std::unexpected{error_of(errno, "UDP socket")};
  const SocketAddress local = socket_address(place.address, port, place.index);
  if (bind(fd.get(), local.get(), local.length) != 0) {
    const int code = errno;
    return std::unexpected{error_of(code, "UDP port " + std::to_string(port) + " of " + place.address.to_string())};
  }
  return fd;
}

int change_membership(int fd, const IpAddress& group, int index, bool join) {
  const ByteView bytes = group.bytes();
  int result = 0;
  if (group.family() == Family::ipv4) {
    ip_mreqn request{};
    std::memcpy(&request.imr_multiaddr, bytes.data(), bytes.size());
    request.imr_ifindex = index;
    result = setsockopt(fd, IPPROTO_IP, join ? IP_ADD_MEMBERSHIP : IP_DROP_MEMBERSHIP, &request, sizeof request);
  } else {
    ipv6_mreq request{};
    std::memcpy(&request.ipv6mr_multiaddr, bytes.data(), bytes.size());
    request.ipv6mr_interface = static_cast<unsigned>(index);
    result = setsockopt(fd, IPPROTO_IPV6, join ? IPV6_JOIN_GROUP : IPV6_LEAVE_GROUP, &request, sizeof request);
  }
  return result == 0 ? 0 : errno;
}

}  // namespace duet::net

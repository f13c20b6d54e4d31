// SPDX-License-Identifier: Apache-2.0
// IP addresses in the form that the socket functions take. All inline, so that the fence agents link no more for it.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>
#include <cstring>

#include "core/base/ip_address.hpp"

namespace duet::net {

/// As constructed, it has room for the answer of accept() or getsockname().
struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t length = sizeof(sockaddr_storage);

  [[nodiscard]] sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
  /// Both families have it in the same place.
  [[nodiscard]] std::uint16_t port() const { return ntohs(reinterpret_cast<const sockaddr_in*>(&storage)->sin_port); }
};

/// `index`: of the interface. The kernel ignores it unless an IPv6 address needs one.
[[nodiscard]] inline SocketAddress socket_address(const IpAddress& address, std::uint16_t port, int index = 0) {
  SocketAddress out;
  const ByteView bytes = address.bytes();
  if (address.family() == Family::ipv4) {
    sockaddr_in v4{};
    v4.sin_family = AF_INET;
    v4.sin_port = htons(port);
    std::memcpy(&v4.sin_addr, bytes.data(), sizeof v4.sin_addr);
    out.length = sizeof v4;
    std::memcpy(&out.storage, &v4, sizeof v4);
  } else {
    sockaddr_in6 v6{};
    v6.sin6_family = AF_INET6;
    v6.sin6_port = htons(port);
    v6.sin6_scope_id = static_cast<std::uint32_t>(index);
    std::memcpy(&v6.sin6_addr, bytes.data(), sizeof v6.sin6_addr);
    out.length = sizeof v6;
    std::memcpy(&out.storage, &v6, sizeof v6);
  }
  return out;
}

/// 0.0.0.0 if its family is neither AF_INET nor AF_INET6.
[[nodiscard]] inline IpAddress address_of(const sockaddr* from) {
  if (from->sa_family == AF_INET6)
    return {Family::ipv6, reinterpret_cast<const sockaddr_in6*>(from)->sin6_addr.s6_addr};
  if (from->sa_family != AF_INET) return {};
  const in_addr& v4 = reinterpret_cast<const sockaddr_in*>(from)->sin_addr;
  return {Family::ipv4, ByteView{reinterpret_cast<const std::uint8_t*>(&v4), sizeof v4}};
}

}  // namespace duet::net

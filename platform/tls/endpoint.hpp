// SPDX-License-Identifier: Apache-2.0
// Endpoint: numeric address and TCP port. No name service is ever asked here.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "core/base/result.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::tls {

struct Endpoint {
  std::string address;  ///< 192.0.2.1, 2001:db8::1, fe80::1%eth0
  std::uint16_t port = 0;
  /// 192.0.2.1:2224, [2001:db8::1]:2224
  [[nodiscard]] std::string to_string() const;
  friend auto operator<=>(const Endpoint&, const Endpoint&) = default;
};

/// Error: invalid_argument if the address is not numeric.
[[nodiscard]] Result<net::SocketAddress> to_socket_address(const Endpoint& endpoint);
/// IPv4 and IPv6 only; empty address for anything else.
[[nodiscard]] Endpoint to_endpoint(const net::SocketAddress& address);

/// 0.0.0.0 or ::, which stand for every address of the machine.
[[nodiscard]] bool is_wildcard(const net::SocketAddress& address);

/// For both ends of a connection: small frames leave at once, and a peer that has lost its power is noticed in 20 s.
void prepare_stream(int fd);

}  // namespace duet::tls

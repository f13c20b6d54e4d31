// SPDX-License-Identifier: Apache-2.0
// getaddrinfo and getnameinfo with numbers only: the one reading of addresses that knows the zone of a link-local one.
#include "platform/tls/endpoint.hpp"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <array>
#include <cstdlib>
#include <cstring>

namespace duet::tls {

std::string Endpoint::to_string() const {
  const bool ipv6 = address.find(':') != std::string::npos;
  return (ipv6 ? "[" + address + "]" : address) + ":" + std::to_string(port);
}

Result<net::SocketAddress> to_socket_address(const Endpoint& endpoint) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const std::string port = std::to_string(endpoint.port);
  if (getaddrinfo(endpoint.address.c_str(), port.c_str(), &hints, &found) != 0 || found == nullptr) {
    return fail(Errc::invalid_argument, "'" + endpoint.address + "' is not a numeric address");
  }
  net::SocketAddress result;
  std::memcpy(&result.storage, found->ai_addr, found->ai_addrlen);
  result.length = found->ai_addrlen;
  freeaddrinfo(found);
  return result;
}

Endpoint to_endpoint(const net::SocketAddress& address) {
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (getnameinfo(address.get(), address.length, host.data(), host.size(), port.data(), port.size(),
                  NI_NUMERICHOST | NI_NUMERICSERV) != 0) {
    return {};
  }
  return {host.data(), static_cast<std::uint16_t>(std::strtoul(port.data(), nullptr, 10))};
}

bool is_wildcard(const net::SocketAddress& address) {
  const std::string text = to_endpoint(address).address;
  return text == "0.0.0.0" || text == "::" || text == "::ffff:0.0.0.0";
}

void prepare_stream(int fd) {
  // A peer that lost its power says nothing: it is noticed after 5 + 3 x 5 s, and while data is on its way after 20 s.
  constexpr int on = 1;
  constexpr int idle = 5;                 // seconds
  constexpr int between = 5;              // seconds
  constexpr int probes = 3;               // without answer
  constexpr int unacknowledged = 20'000;  // milliseconds
  const auto set = [fd](int level, int option, const int& value) {
    static_cast<void>(setsockopt(fd, level, option, &value, sizeof value));  // each only makes it better
  };
  set(SOL_SOCKET, SO_KEEPALIVE, on);
  set(IPPROTO_TCP, TCP_KEEPIDLE, idle);
  set(IPPROTO_TCP, TCP_KEEPINTVL, between);
  set(IPPROTO_TCP, TCP_KEEPCNT, probes);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, unacknowledged);
  set(IPPROTO_TCP, TCP_NODELAY, on);
}

}  // namespace duet::tls

// SPDX-License-Identifier: Apache-2.0
// See tcp_listener.hpp.
#include "daemon/virtd/tcp_listener.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <string>

#include "platform/net/ip_address.hpp"

namespace duet::virtd {

namespace {

/// A host that serves more nodes has groups, which name the receivers of notices.
constexpr std::size_t remembered_nodes_max = 64;

UniqueFd open_socket(const net::IpAddress& address, int type) {
  return UniqueFd{socket(static_cast<int>(address.family()), type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
}

}  // namespace

Result<TcpListener> TcpListener::open(const net::IpAddress& address, std::uint16_t port) {
  UniqueFd fd = open_socket(address, SOCK_STREAM);
  const auto enable = [&fd](int level, int option) {
    const int on = 1;
    return setsockopt(fd.get(), level, option, &on, sizeof on) == 0;
  };
  const net::SocketAddress local = net::socket_address(address, port, 0);
  // IPV6_V6ONLY: a dual-stack socket reports IPv4 peers as mapped addresses, which would not match those of a group.
  const bool listens = fd && enable(SOL_SOCKET, SO_REUSEADDR) && enable(IPPROTO_IP, IP_FREEBIND) &&
                       (address.family() == net::Family::ipv4 || enable(IPPROTO_IPV6, IPV6_V6ONLY)) &&
                       bind(fd.get(), local.get(), local.length) == 0 && listen(fd.get(), SOMAXCONN) == 0;
  if (listens) return TcpListener{std::move(fd), port};
  const int code = errno;
  const std::string what = "TCP port " + std::to_string(port) + " of " + address.to_string();
  if (code != EADDRINUSE) return fail(Errc::backend, what, std::strerror(code));
  return fail(Errc::busy, what, std::strerror(code),
              "fence_virtd or another duet-virtd may be using the port; ss -tlpn shows the process");
}

std::optional<TcpListener::Accepted> TcpListener::accept() const {
  net::SocketAddress peer;
  Accepted accepted;
  accepted.fd = UniqueFd{accept4(socket_.get(), peer.get(), &peer.length, SOCK_CLOEXEC | SOCK_NONBLOCK)};
  if (!accepted.fd) return std::nullopt;
  accepted.from = net::address_of(peer.get());
  accepted.port = peer.port();
  return accepted;
}

void TcpListener::remember(const net::IpAddress& node) {
  std::erase(nodes_, node);
  nodes_.push_back(node);
  if (nodes_.size() > remembered_nodes_max) nodes_.pop_front();
}

void TcpListener::notify(const std::vector<net::IpAddress>& to, ByteView datagram) const {
  for (const net::IpAddress& node : to.empty() ? std::vector<net::IpAddress>(nodes_.begin(), nodes_.end()) : to) {
    // Use a temporary socket, so that no unread UDP port stays open. A failed send is treated like packet loss.
    const UniqueFd fd = open_socket(node, SOCK_DGRAM);
    const net::SocketAddress target = net::socket_address(node, port_, 0);
    if (!fd) continue;
    static_cast<void>(sendto(fd.get(), datagram.data(), datagram.size(), MSG_NOSIGNAL, target.get(), target.length));
  }
}

}  // namespace duet::virtd

// SPDX-License-Identifier: Apache-2.0
// See tcp_listener.hpp.
#include "daemon/virtd/tcp_listener.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <string>

#include "daemon/virtd/addresses.hpp"
#include "platform/net/bound_socket.hpp"

namespace duet::virtd {

namespace {

/// A host that serves more nodes has groups, which name the receivers of notices.
constexpr std::size_t remembered_nodes_max = 64;

UniqueFd open_socket(const xvm::Address& address, int type) {
  return UniqueFd{socket(static_cast<int>(address.family), type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
}

}  // namespace

Result<TcpListener> TcpListener::open(const xvm::Address& address, std::uint16_t port) {
  UniqueFd fd = open_socket(address, SOCK_STREAM);
  const auto enable = [&fd](int level, int option) {
    const int on = 1;
    return setsockopt(fd.get(), level, option, &on, sizeof on) == 0;
  };
  const net::SocketAddress local = net::socket_address(to_net(address), port, 0);
  // IPV6_V6ONLY: a dual-stack socket reports IPv4 peers as mapped addresses, which would not match those of a group.
  const bool listens = fd && enable(SOL_SOCKET, SO_REUSEADDR) && enable(IPPROTO_IP, IP_FREEBIND) &&
                       (address.family == xvm::Family::ipv4 || enable(IPPROTO_IPV6, IPV6_V6ONLY)) &&
                       bind(fd.get(), reinterpret_cast<const sockaddr*>(&local.storage), local.length) == 0 &&
                       listen(fd.get(), SOMAXCONN) == 0;
  if (listens) return TcpListener{std::move(fd), port};
  const int code = errno;
  const std::string what = "TCP port " + std::to_string(port) + " of " + xvm::to_text(address);
  if (code != EADDRINUSE) return fail(Errc::backend, what, std::strerror(code));
  return fail(Errc::busy, what, std::strerror(code),
              "fence_virtd or another duet-virtd may be using the port; ss -tlpn shows the process");
}

std::optional<TcpListener::Accepted> TcpListener::accept() const {
  sockaddr_storage peer{};
  socklen_t size = sizeof peer;
  Accepted accepted;
  accepted.fd =
      UniqueFd{accept4(socket_.get(), reinterpret_cast<sockaddr*>(&peer), &size, SOCK_CLOEXEC | SOCK_NONBLOCK)};
  if (!accepted.fd) return std::nullopt;
  accepted.from = to_wire(net::address_of(peer));
  accepted.port = ntohs(reinterpret_cast<const sockaddr_in*>(&peer)->sin_port);  // same place in both families
  return accepted;
}

void TcpListener::remember(const xvm::Address& node) {
  std::erase(nodes_, node);
  nodes_.push_back(node);
  if (nodes_.size() > remembered_nodes_max) nodes_.pop_front();
}

void TcpListener::notify(const std::vector<xvm::Address>& to, ByteView datagram) const {
  for (const xvm::Address& node : to.empty() ? std::vector<xvm::Address>(nodes_.begin(), nodes_.end()) : to) {
    // Use a temporary socket, so that no unread UDP port stays open. A failed send is treated like packet loss.
    const UniqueFd fd = open_socket(node, SOCK_DGRAM);
    const net::SocketAddress target = net::socket_address(to_net(node), port_, 0);
    if (!fd) continue;
    static_cast<void>(sendto(fd.get(), datagram.data(), datagram.size(), MSG_NOSIGNAL,
                             reinterpret_cast<const sockaddr*>(&target.storage), target.length));
  }
}

}  // namespace duet::virtd

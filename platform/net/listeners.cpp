// SPDX-License-Identifier: Apache-2.0
// See listeners.hpp.
#include "platform/net/listeners.hpp"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>

#include <array>
#include <bit>
#include <cstring>

#include "platform/net/ip_address.hpp"
#include "platform/net/netlink.hpp"

namespace duet::net {

namespace {

std::uint64_t cgroup_among(const std::vector<NetlinkAttribute>& attributes) {
  std::uint64_t cgroup = 0;
  for (const NetlinkAttribute& attribute : attributes) {
    if (attribute.type == INET_DIAG_CGROUP_ID && attribute.value.size() == sizeof cgroup)
      std::memcpy(&cgroup, attribute.value.data(), sizeof cgroup);
  }
  return cgroup;
}

std::optional<Listener> parse_listener(const inet_diag_msg& socket, const std::vector<NetlinkAttribute>& attributes) {
  const auto source = std::bit_cast<std::array<std::uint8_t, 16>>(socket.id.idiag_src);
  const auto address = IpAddress::from_bytes({source.data(), socket.idiag_family == AF_INET ? 4U : 16U});
  if (!address) return std::nullopt;
  Listener listener{address->to_string(), ntohs(socket.id.idiag_sport), cgroup_among(attributes), socket.idiag_inode,
                    socket.idiag_rqueue};
  bool only_ipv6 = false;
  for (const NetlinkAttribute& attribute : attributes) {
    if (attribute.type == INET_DIAG_SKV6ONLY && !attribute.value.empty()) only_ipv6 = attribute.value[0] != 0;
  }
  if (socket.idiag_family == AF_INET6)
    listener.endpoint = address->is_unspecified() && !only_ipv6 ? "*" : "[" + listener.endpoint + "]";
  listener.endpoint += ":" + std::to_string(listener.port);
  return listener;
}

/// A socket has no inode before it is accepted, and none after it is closed.
std::optional<OpenConnection> parse_open_connection(const inet_diag_msg& socket,
                                                    const std::vector<NetlinkAttribute>& attributes) {
  const bool is_closing = socket.idiag_state == TCP_FIN_WAIT1 || socket.idiag_state == TCP_FIN_WAIT2;
  if (socket.idiag_inode == 0 && is_closing) return std::nullopt;
  return OpenConnection{std::bit_cast<std::uint64_t>(socket.id.idiag_cookie), cgroup_among(attributes),
                        socket.idiag_inode == 0};
}

template <class Socket>
Result<std::vector<Socket>> read_tcp_sockets(std::initializer_list<int> states,
                                             std::optional<Socket> (*parse)(const inet_diag_msg&,
                                                                            const std::vector<NetlinkAttribute>&)) {
  auto netlink = DUET_TRY(NetlinkSocket::open(NETLINK_SOCK_DIAG));
  std::vector<Socket> all;
  for (const int family : {AF_INET, AF_INET6}) {
    inet_diag_req_v2 request{};
    request.sdiag_family = static_cast<std::uint8_t>(family);
    request.sdiag_protocol = IPPROTO_TCP;
    for (const int state : states) request.idiag_states |= 1U << static_cast<unsigned>(state);
    const auto body = std::bit_cast<std::array<std::uint8_t, sizeof request>>(request);
    NetlinkMessage message{SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST | NLM_F_DUMP, body};
    const std::size_t before = all.size();
    const auto dumped = netlink.dump(
        message, "TCP sockets", [&] { all.resize(before); },
        [&](const NetlinkView& view) {
          inet_diag_msg socket{};
          if (view.payload.size() < sizeof socket) return;
          std::memcpy(&socket, view.payload.data(), sizeof socket);
          const auto attributes = split_attributes(view.payload.subspan(sizeof socket));
          if (auto parsed = attributes ? parse(socket, *attributes) : std::nullopt) all.push_back(std::move(*parsed));
        });
    if (!dumped && family == AF_INET) return std::unexpected{dumped.error()};  // a kernel may lack IPv6
  }
  return all;
}

}  // namespace

Result<std::vector<Listener>> read_listeners() {
  return read_tcp_sockets({TCP_LISTEN}, parse_listener);
}

Result<std::vector<OpenConnection>> read_open_connections() {
  return read_tcp_sockets({TCP_ESTABLISHED, TCP_CLOSE_WAIT, TCP_FIN_WAIT1, TCP_FIN_WAIT2}, parse_open_connection);
}

}  // namespace duet::net

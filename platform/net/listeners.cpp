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

std::optional<Listener> parse_listener(ByteView payload) {
  inet_diag_msg socket{};
  if (payload.size() < sizeof socket) return std::nullopt;
  std::memcpy(&socket, payload.data(), sizeof socket);
  const auto source = std::bit_cast<std::array<std::uint8_t, 16>>(socket.id.idiag_src);
  const auto address = IpAddress::from_bytes({source.data(), socket.idiag_family == AF_INET ? 4U : 16U});
  const auto attributes = split_attributes(payload.subspan(sizeof socket));
  if (!address || !attributes) return std::nullopt;
  Listener listener{address->to_string(), ntohs(socket.id.idiag_sport)};
  bool only_ipv6 = false;
  for (const NetlinkAttribute& attribute : *attributes) {
    if (attribute.type == INET_DIAG_SKV6ONLY && !attribute.value.empty()) only_ipv6 = attribute.value[0] != 0;
    if (attribute.type == INET_DIAG_CGROUP_ID && attribute.value.size() == sizeof listener.cgroup)
      std::memcpy(&listener.cgroup, attribute.value.data(), sizeof listener.cgroup);
  }
  if (socket.idiag_family == AF_INET6)
    listener.endpoint = address->is_unspecified() && !only_ipv6 ? "*" : "[" + listener.endpoint + "]";
  listener.endpoint += ":" + std::to_string(listener.port);
  return listener;
}

bool host_covers(std::string_view wide, std::string_view host) {
  return wide == host || wide == "*" || wide == (host.starts_with('[') ? "[::]" : "0.0.0.0");
}

}  // namespace

Result<std::vector<Listener>> read_listeners() {
  auto netlink = NetlinkSocket::open(NETLINK_SOCK_DIAG);
  if (!netlink) return tl::unexpected{netlink.error()};
  std::vector<Listener> all;
  for (const int family : {AF_INET, AF_INET6}) {
    inet_diag_req_v2 request{};
    request.sdiag_family = static_cast<std::uint8_t>(family);
    request.sdiag_protocol = IPPROTO_TCP;
    request.idiag_states = 1U << static_cast<unsigned>(TCP_LISTEN);
    const auto body = std::bit_cast<std::array<std::uint8_t, sizeof request>>(request);
    NetlinkMessage message{SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST | NLM_F_DUMP, body};
    const std::size_t before = all.size();
    const auto dumped = netlink->dump(
        message, "listening sockets", [&] { all.resize(before); },
        [&](const NetlinkView& view) {
          if (auto listener = parse_listener(view.payload)) all.push_back(std::move(*listener));
        });
    if (!dumped && family == AF_INET) return tl::unexpected{dumped.error()};  // a kernel may lack IPv6
  }
  return all;
}

bool endpoints_collide(std::string_view one, std::string_view other) {
  const std::size_t end = one.rfind(':');
  const std::size_t other_end = other.rfind(':');
  if (end == std::string_view::npos || other_end == std::string_view::npos) return false;
  const std::string_view host = one.substr(0, end);
  const std::string_view other_host = other.substr(0, other_end);
  return one.substr(end) == other.substr(other_end) && (host_covers(host, other_host) || host_covers(other_host, host));
}

}  // namespace duet::net

// SPDX-License-Identifier: Apache-2.0
// See connections.hpp.
#include "platform/net/connections.hpp"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstring>
#include <system_error>

#include "platform/net/network.hpp"
#include "platform/net/packets.hpp"

namespace duet::net {

namespace {

using AddressField = std::array<std::uint8_t, 16>;

/// Packets for a neighbour that does not answer wait for seconds, and must not use up the buffer for the others.
constexpr int tickle_buffer = 8 * 1024 * 1024;

IpAddress socket_end(const AddressField& field, std::uint8_t family) {
  const IpAddress address{family == AF_INET ? Family::ipv4 : Family::ipv6, field};
  return address.is_mapped() ? IpAddress{Family::ipv4, address.bytes().last(4)} : address;
}

}  // namespace

void append_client(std::string& records, const Client& client) {
  records.append(client.address.bytes().begin(), client.address.bytes().end());
  for (const unsigned port : {client.local_port, client.port})
    records.append({static_cast<char>(port >> 8U), static_cast<char>(port)});
}

std::vector<Client> parse_clients(std::string_view records, Family family) {
  const std::size_t size = family == Family::ipv4 ? 4 : 16;
  std::vector<Client> clients;
  for (ByteView rest = as_bytes(records); rest.size() >= size + 4; rest = rest.subspan(size + 4)) {
    const auto port_at = [&](std::size_t at) { return static_cast<std::uint16_t>(rest[at] * 256U + rest[at + 1]); };
    clients.push_back({*IpAddress::from_bytes(rest.first(size)), port_at(size), port_at(size + 2)});
  }
  return clients;
}

Result<void> read_connections(const std::function<void(const IpAddress& local, const Client&)>& visit) {
  auto netlink = DUET_TRY(NetlinkSocket::open(NETLINK_SOCK_DIAG));
  // Unlike SOCK_DIAG_BY_FAMILY, this request covers both families in one walk through the kernel's table.
  inet_diag_req request{};
  for (const auto state : {TCP_ESTABLISHED, TCP_SYN_RECV, TCP_CLOSE_WAIT, TCP_FIN_WAIT1})
    request.idiag_states |= 1U << static_cast<unsigned>(state);
  const auto body = std::bit_cast<std::array<std::uint8_t, sizeof request>>(request);
  NetlinkMessage message{TCPDIAG_GETSOCK, NLM_F_REQUEST | NLM_F_DUMP, body};
  return netlink.dump(
      message, "TCP connections", [] {},
      [&](const NetlinkView& view) {
        inet_diag_msg found{};
        if (view.payload.size() < sizeof found) return;
        std::memcpy(&found, view.payload.data(), sizeof found);
        visit(socket_end(std::bit_cast<AddressField>(found.id.idiag_src), found.idiag_family),
              {socket_end(std::bit_cast<AddressField>(found.id.idiag_dst), found.idiag_family),
               ntohs(found.id.idiag_sport), ntohs(found.id.idiag_dport), found.idiag_state == TCP_ESTABLISHED,
               found.idiag_retrans});
      });
}

Result<TickleSocket> TickleSocket::open(const IpAddress& local) {
  // bind() alone would accept any address with ip_nonlocal_bind.
  const auto network = DUET_TRY(read_network());
  const auto held = std::ranges::find_if(
      network.addresses, [&](const Address& one) { return one.address == local && !one.tentative && !one.duplicate; });
  if (held == network.addresses.end()) return fail(Errc::not_found, "this node does not have the address");
  UniqueFd fd{socket(local.family() == Family::ipv4 ? AF_INET : AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK,
                     IPPROTO_RAW)};
  const SocketAddress source = socket_address(local, 0, held->link_index);
  if (!fd || bind(fd.get(), source.get(), source.length) != 0)
    return fail(Errc::backend, "no raw socket: " + std::generic_category().message(errno));
  setsockopt(fd.get(), SOL_SOCKET, SO_SNDBUFFORCE, &tickle_buffer, sizeof tickle_buffer);
  return TickleSocket{std::move(fd), local, held->link_index};
}

bool TickleSocket::send(const Client& client) const {
  if (client.address.is_multicast() || client.address.is_unspecified()) return false;
  const auto send_one = [&](bool syn) {
    const Bytes packet = encode_tickle(local_, client.local_port, client.address, client.port, syn);
    const SocketAddress target = socket_address(client.address, 0, link_);
    return sendto(fd_.get(), packet.data(), packet.size(), 0, target.get(), target.length) > 0;
  };
  const bool sent = send_one(false);
  return send_one(true) || sent;
}

}  // namespace duet::net

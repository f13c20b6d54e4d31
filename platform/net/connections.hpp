// SPDX-License-Identifier: Apache-2.0
// The established TCP connections of this network namespace, and the packets that make a client notice a lost one.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::net {

/// The rest of a connection whose local address is known.
struct Client {
  IpAddress address;
  std::uint16_t local_port = 0;
  std::uint16_t port = 0;
  bool established = true;           ///< false while the connection opens or closes
  std::uint8_t retransmissions = 0;  ///< how often the kernel has resent the oldest unacknowledged segment
};

/// These two functions encode and decode the list of TCP clients that a node sends to its peer
/// (ClientList::connections). Each record holds only the client's address and both ports. They do no I/O.
void append_client(std::string& records, const Client& client);
[[nodiscard]] std::vector<Client> parse_clients(std::string_view records, Family family);

/// Visits each connection that its client takes for open. An IPv4 connection of an IPv6 socket counts as IPv4. Needs no
/// privilege. Error: backend.
[[nodiscard]] Result<void> read_connections(const std::function<void(const IpAddress& local, const Client&)>& visit);

/// A raw socket that only sends, and only from one address of this machine.
class TickleSocket {
 public:
  /// Errors: not_found (the machine lacks the address, or may not use it yet), backend.
  [[nodiscard]] static Result<TickleSocket> open(const IpAddress& local);
  /// Never blocks. False if the kernel has not taken the packet.
  [[nodiscard]] bool send(const Client& client) const;

 private:
  TickleSocket(UniqueFd fd, const IpAddress& local, int link) : fd_{std::move(fd)}, local_{local}, link_{link} {}

  UniqueFd fd_;
  IpAddress local_;
  int link_;  ///< the scope of link-local clients
};

}  // namespace duet::net

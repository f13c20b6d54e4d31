// SPDX-License-Identifier: Apache-2.0
// TcpListener: the socket to which fence_virt connects. Also sends host notices on networks without multicast.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::virtd {

class TcpListener {
 public:
  /// The address need not exist yet: a bridge may come later, or be made again (V42). Errors: busy, backend.
  static Result<TcpListener> open(const net::IpAddress& address, std::uint16_t port);

  struct Accepted {
    UniqueFd fd;  ///< non-blocking
    net::IpAddress from;
    std::uint16_t port = 0;
  };
  /// Readable when a connection waits.
  [[nodiscard]] int fd() const { return socket_.get(); }
  /// nullopt if no connection is waiting, or if it was reset meanwhile.
  [[nodiscard]] std::optional<Accepted> accept() const;
  /// Agents are refused from now on, and so try again until the next daemon listens.
  void close() { socket_.reset(); }

  /// Records a node that has proved that it has the key, as a receiver for notify().
  void remember(const net::IpAddress& node);
  /// Sends the datagram to each address, on this listener's port number. An empty `to` means the remembered nodes.
  void notify(const std::vector<net::IpAddress>& to, ByteView datagram) const;

 private:
  TcpListener(UniqueFd socket, std::uint16_t port) : socket_{std::move(socket)}, port_{port} {}

  UniqueFd socket_;
  std::uint16_t port_;
  std::deque<net::IpAddress> nodes_;  ///< remembered nodes, the most recent last
};

}  // namespace duet::virtd

// SPDX-License-Identifier: Apache-2.0
// TcpListener: the socket to which fence_virt connects, and the way of notices where there is no multicast.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/xvm/address.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::virtd {

class TcpListener {
 public:
  /// The address need not exist yet: a bridge may come later, or be made again (V42). Errors: busy, backend.
  static Result<TcpListener> open(const xvm::Address& address, std::uint16_t port);

  struct Accepted {
    UniqueFd fd;  ///< non-blocking
    xvm::Address from;
    std::uint16_t port = 0;
  };
  /// Readable when a connection waits.
  [[nodiscard]] int fd() const { return socket_.get(); }
  /// nullopt if none waits, or if it was reset meanwhile.
  [[nodiscard]] std::optional<Accepted> accept() const;
  /// Agents are refused from now on, and so try again until the next daemon listens.
  void close() { socket_.reset(); }

  /// This node has shown the key.
  void remember(const xvm::Address& node);
  /// One datagram for each address, to the UDP port with this listener's number. No address: the remembered nodes.
  void notify(const std::vector<xvm::Address>& to, ByteView datagram) const;

 private:
  TcpListener(UniqueFd socket, std::uint16_t port) : socket_{std::move(socket)}, port_{port} {}

  UniqueFd socket_;
  std::uint16_t port_;
  std::deque<xvm::Address> nodes_;  ///< the latest last
};

}  // namespace duet::virtd

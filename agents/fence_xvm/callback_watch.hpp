// SPDX-License-Identifier: Apache-2.0
// Sees call-backs that a firewall of this machine drops: a packet socket gets them before the filter does. The only way
// to tell "the host does not answer" from "its answer is blocked here".
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/ip_address.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::xvm {

/// Sender of an IP packet (without link header) if it is the first segment of a TCP connection to `port`.
[[nodiscard]] std::optional<net::IpAddress> caller_of(ByteView packet, std::uint16_t port);

class CallbackWatch {
 public:
  /// Begins to watch. Without the right to do so it never sees anything; that only costs a hint.
  explicit CallbackWatch(std::uint16_t port);
  /// Looks at what has come since, at most 1,000 packets; to be called when fd() is readable and at the end.
  void look();
  [[nodiscard]] int fd() const { return socket_.get(); }
  [[nodiscard]] const std::optional<net::IpAddress>& caller() const { return caller_; }
  /// Looks, and hands each call out once.
  [[nodiscard]] std::optional<net::IpAddress> next_caller() {
    look();
    return std::exchange(caller_, std::nullopt);
  }

 private:
  std::uint16_t port_;
  UniqueFd socket_;
  std::optional<net::IpAddress> caller_;
};

}  // namespace duet::xvm

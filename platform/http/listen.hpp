// SPDX-License-Identifier: Apache-2.0
// The TCP address that an HTTP server listens on. Numeric only: no name service is asked.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::http {

struct ListenAddress {
  net::IpAddress address;
  std::uint16_t port = 0;

  /// "192.0.2.1:9664" or "[2001:db8::1]:9664"; without a port, `default_port`. Error: invalid_argument.
  static Result<ListenAddress> parse(std::string_view text, std::uint16_t default_port);
  [[nodiscard]] std::string to_string() const;
};

/// 127.0.0.0/8 or ::1.
[[nodiscard]] bool is_loopback(const net::IpAddress& address);

/// A non-blocking listening socket; [::] includes IPv4. An address that the machine does not have yet, such as a
/// floating one, is bound with a warning in the log. Errors: busy (the port is taken), backend.
[[nodiscard]] Result<UniqueFd> listen_on(const ListenAddress& where);

}  // namespace duet::http

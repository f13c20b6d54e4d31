// SPDX-License-Identifier: Apache-2.0
// The listening TCP sockets of this network namespace. Through sock_diag, which costs nothing for each connection.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet::net {

struct Listener {
  std::string endpoint;  ///< "0.0.0.0:80", "[::1]:80", or "*:80" for all addresses of both families
  std::uint16_t port = 0;
  std::uint64_t cgroup = 0;  ///< the inode of the socket's cgroup (version 2); 0 before Linux 5.8
};

/// Error: backend.
[[nodiscard]] Result<std::vector<Listener>> read_listeners();
/// Whether one of the two endpoints would keep a socket from being bound to the other. Pure.
[[nodiscard]] bool endpoints_collide(std::string_view one, std::string_view other);

}  // namespace duet::net

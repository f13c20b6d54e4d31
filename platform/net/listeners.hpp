// SPDX-License-Identifier: Apache-2.0
// The listening TCP sockets of this network namespace, and the connections that they have taken. Through sock_diag.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace duet::net {

struct Listener {
  std::string endpoint;  ///< "0.0.0.0:80", "[::1]:80", or "*:80" for all addresses of both families
  std::uint16_t port = 0;
  std::uint64_t cgroup = 0;   ///< the inode of the socket's cgroup (version 2); 0 before Linux 5.8
  std::uint32_t inode = 0;    ///< as in the links of /proc/PID/fd
  std::uint32_t waiting = 0;  ///< connections that no process has accepted yet, also those that were reset since
};

/// This costs nothing for each connection. Error: backend.
[[nodiscard]] Result<std::vector<Listener>> read_listeners();

/// A TCP connection that is open on this side.
struct OpenConnection {
  std::uint64_t cookie = 0;  ///< the kernel's number for it, which is never used again
  std::uint64_t cgroup = 0;  ///< as of a Listener
  bool is_waiting = false;   ///< no process has accepted it yet
};
/// This costs time for each connection of the machine. Error: backend.
[[nodiscard]] Result<std::vector<OpenConnection>> read_open_connections();

}  // namespace duet::net

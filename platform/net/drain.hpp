// SPDX-License-Identifier: Apache-2.0
// Lets the requests to an address finish before that address is removed.
#pragma once

#include <set>
#include <vector>

#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::net {

/// Drops new TCP connections to the addresses, which their clients try again. The kernel removes the filters when the
/// returned descriptors are closed, also if the process is killed. Error: backend, as without nftables or before
/// Linux 5.12.
[[nodiscard]] Result<std::vector<UniqueFd>> hold_back_connections(const std::set<IpAddress>& addresses);

/// The local addresses that have an open TCP connection. Error: backend.
[[nodiscard]] Result<std::set<IpAddress>> busy_addresses();

}  // namespace duet::net

// SPDX-License-Identifier: Apache-2.0
// Lets the requests to an address finish before that address is removed.
#pragma once

#include "core/base/time.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::net {

/// Drops new TCP connections to the address, which their clients try again, and waits at most `limit` for the open
/// ones to end. The kernel removes the filter when the returned descriptor is closed, also if the process is killed.
/// Error: backend, as without nftables or before Linux 5.12.
[[nodiscard]] Result<UniqueFd> drain_address(const IpAddress& address, Duration limit);

}  // namespace duet::net

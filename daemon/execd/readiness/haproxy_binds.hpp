// SPDX-License-Identifier: Apache-2.0
// Finds a new `bind` or `stats socket` line that cannot work on this node. `haproxy -c` accepts it, and the reload then
// pauses the working listeners for two seconds while it tries again.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "platform/net/ip_address.hpp"
#include "platform/net/listeners.hpp"

namespace duet::execd {

/// Returns the first fault; empty if there is none. Only endpoints with one port are examined, and of names only
/// those in `hosts`, the text of /etc/hosts. Pure.
[[nodiscard]] std::string new_bind_fault(const std::string& before, const std::string& after,
                                         const std::vector<net::Listener>& listeners,
                                         const std::function<bool(const net::IpAddress&)>& can_bind,
                                         const std::string& hosts = {});

}  // namespace duet::execd

// SPDX-License-Identifier: Apache-2.0
// Finds other machines that answer for addresses of this one.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "platform/net/network.hpp"

namespace duet::net {

struct Rival {
  IpAddress address;
  MacAddress mac{};
  std::string link;
};

/// Asks on each link that holds one of `addresses`, without changing what the neighbours know about them. Blocks for
/// 0.1 s for each such link and address family. Needs CAP_NET_RAW; a link that cannot be asked has no rivals.
[[nodiscard]] std::vector<Rival> find_rivals(const Network& network, const std::set<IpAddress>& addresses);

}  // namespace duet::net

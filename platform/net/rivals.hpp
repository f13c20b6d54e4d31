// SPDX-License-Identifier: Apache-2.0
// Finds other machines that answer for addresses of this one.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "platform/net/neighbourhood.hpp"

namespace duet::net {

struct Rival {
  IpAddress address;
  MacAddress mac{};
  std::string link;
};

/// Those of `addresses` that this machine has on a working link.
[[nodiscard]] std::vector<LinkAddress> held_addresses(const Network& network, const std::set<IpAddress>& addresses);

/// Asks on each link that holds one of `addresses`, and blocks for 0.1 s. A link that cannot be asked has no rivals.
[[nodiscard]] std::vector<Rival> find_rivals(Neighbourhood& neighbours, const Network& network,
                                             const std::set<IpAddress>& addresses);

}  // namespace duet::net

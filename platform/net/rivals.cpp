// SPDX-License-Identifier: Apache-2.0
// See rivals.hpp.
#include "platform/net/rivals.hpp"

namespace duet::net {

std::vector<LinkAddress> held_addresses(const Network& network, const std::set<IpAddress>& addresses) {
  std::vector<LinkAddress> found;
  for (const Address& held : network.addresses) {
    const Link* link = addresses.contains(*held.address) ? network.find_link(held.link_index) : nullptr;
    if (link != nullptr && link->usable() && !held.tentative) found.push_back({*link, *held.address});
  }
  return found;
}

std::vector<Rival> find_rivals(Neighbourhood& neighbours, const Network& network,
                               const std::set<IpAddress>& addresses) {
  const std::vector<LinkAddress> held = held_addresses(network, addresses);
  const auto answers = neighbours.probe(network, held, {.count = 1, .interval = 100ms});
  std::vector<Rival> rivals;
  for (std::size_t i = 0; i < held.size(); ++i) {
    for (const MacAddress& mac : answers[i].value_or(std::set<MacAddress>{})) {
      const bool is_shared = (mac.front() & 1U) != 0;  // both instances of a cluster IP answer with a group address
      if (!is_shared) rivals.push_back({held[i].address, mac, held[i].link.name});
    }
  }
  return rivals;
}

}  // namespace duet::net

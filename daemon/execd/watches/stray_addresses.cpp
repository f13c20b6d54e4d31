// SPDX-License-Identifier: Apache-2.0
// See stray_addresses.hpp.
#include "daemon/execd/watches/stray_addresses.hpp"

#include "core/base/format.hpp"

namespace duet::execd {

void StrayAddresses::watch(const WatchResource& request) {
  const char* const name = request.agent.address_parameter();
  if (name == nullptr) return;
  Attributes parameters = request.parameters;
  const auto address = net::IpAddress::parse(parameters[name]);
  // An address in another network namespace does not collide with the same address in this one.
  if (!address || !parameters["network_namespace"].empty()) return;
  watched_.insert_or_assign(request.resource, Watched{*address, parameters["nic"]});
  look();
}

void StrayAddresses::unwatch(const ObjectId& resource) {
  if (watched_.erase(resource) > 0) look();
}

void StrayAddresses::clear() {
  watched_.clear();
  look();
}

void StrayAddresses::look() {
  if (!next_look_.armed()) next_look_.arm_in(pause_);
}

std::string StrayAddresses::find() const {
  if (watched_.empty()) return {};
  const net::Network network = read_().value_or(net::Network{});
  for (const auto& [resource, watched] : watched_) {
    for (const net::Address& present : network.addresses) {
      const net::Link* link = present.address == watched.address ? network.find_link(present.link_index) : nullptr;
      // The real servers of a load balancer have its address on a loopback or dummy interface.
      if (link == nullptr || (link->name != watched.nic && (link->loopback || !link->resolves))) continue;
      return formatted("{} of {} was added to {} outside the cluster", watched.address.to_string(), resource,
                       link->name);
    }
  }
  return {};
}

}  // namespace duet::execd

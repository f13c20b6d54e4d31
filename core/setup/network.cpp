// SPDX-License-Identifier: Apache-2.0
// See network.hpp.
#include "core/setup/network.hpp"

#include "core/base/text.hpp"

namespace duet::setup {

std::optional<InterfaceAddress> parse_interface_address(std::string_view text) {
  const std::size_t slash = text.find('/');
  const auto address = net::parse_address(text.substr(0, slash));
  if (!address) return std::nullopt;
  const unsigned bits = address->max_prefix();
  if (slash == std::string_view::npos) return InterfaceAddress{*address, bits};
  const auto prefix = parse_between(text.substr(slash + 1), 0U, bits);
  if (!prefix) return std::nullopt;
  return InterfaceAddress{*address, *prefix};
}

bool in_network(const net::IpAddress& address, const InterfaceAddress& network) {
  return address.same_network(network.address, network.prefix);
}

bool is_reachable_kind(const net::IpAddress& address) {
  return !address.is_loopback() && !address.needs_zone() && !address.is_multicast() && !address.is_unspecified();
}

}  // namespace duet::setup

// SPDX-License-Identifier: Apache-2.0
// Addresses of the wire and of the sockets, from one form to the other.
#pragma once

#include <algorithm>

#include "core/xvm/address.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::virtd {

[[nodiscard]] inline xvm::Address to_wire(const net::IpAddress& address) {
  xvm::Address out;
  out.family = address.family() == net::Family::ipv4 ? xvm::Family::ipv4 : xvm::Family::ipv6;
  std::ranges::copy(address.bytes(), out.bytes.begin());
  return out;
}

[[nodiscard]] inline net::IpAddress to_net(const xvm::Address& address) {
  return *net::IpAddress::from_bytes(ByteView{address.bytes}.first(xvm::byte_length(address.family)));
}

}  // namespace duet::virtd

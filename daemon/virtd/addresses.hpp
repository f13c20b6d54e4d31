// SPDX-License-Identifier: Apache-2.0
// Converts IP addresses between the fence_xvm wire format and the socket layer's type.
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

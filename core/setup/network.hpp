// SPDX-License-Identifier: Apache-2.0
// Addresses of interfaces with their networks: "192.168.122.11/24". Pure.
#pragma once

#include <optional>
#include <string_view>

#include "core/base/ip_address.hpp"

namespace duet::setup {

struct InterfaceAddress {
  net::IpAddress address;
  unsigned prefix = 0;  ///< bits of the network
};

/// nullopt: no address, or a length that its family does not have. Without "/N" it is a network of its own.
[[nodiscard]] std::optional<InterfaceAddress> parse_interface_address(std::string_view text);

[[nodiscard]] bool in_network(const net::IpAddress& address, const InterfaceAddress& network);

/// Other machines can send to it: not loopback, link-local, multicast or unspecified.
[[nodiscard]] bool is_reachable_kind(const net::IpAddress& address);

}  // namespace duet::setup

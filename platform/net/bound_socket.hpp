// SPDX-License-Identifier: Apache-2.0
// A UDP socket that is bound to one address: a multicast group, or an address of this machine. Never to all of them:
// what listens there hears every network, also those that come later.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <compare>
#include <cstdint>

#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"

namespace duet::net {

/// IPv6: fe80::/10, and groups of one interface or link, which each link has for itself.
[[nodiscard]] bool per_link(const IpAddress& address);

struct Place {
  IpAddress address;
  int index = 0;  ///< of the interface, if the address is per_link(): such a socket hears that interface alone
  friend auto operator<=>(const Place&, const Place&) = default;
};
/// `address` as the interface `index` has it.
[[nodiscard]] Place place_on(const IpAddress& address, int index);

/// Non-blocking, tells with each datagram where it came in, and takes from groups only what it has joined itself.
/// Errors: busy (the port is taken there), not_found (the address or the interface is not there, or not yet), backend.
[[nodiscard]] Result<UniqueFd> open_at(const Place& place, std::uint16_t port);

/// Joins or leaves a group on one interface. 0, or errno.
[[nodiscard]] int change_membership(int fd, const IpAddress& group, int index, bool join);

}  // namespace duet::net

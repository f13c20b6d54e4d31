// SPDX-License-Identifier: Apache-2.0
// How many packets a question for addresses sends. Switches with ARP inspection close a port above 15 a second.
#pragma once

#include <cstddef>

namespace duet {

/// Filters drop some questions, so the second round has another sender. Many addresses make up for a lost packet.
[[nodiscard]] constexpr std::size_t probe_rounds(std::size_t addresses) {
  return addresses <= 2 ? 2 : 1;
}

/// For the addresses. That leaves room for the neighbours and for the announcements of a start.
inline constexpr std::size_t probes_per_second = 8;
/// So many neighbours are asked on an interface, to learn whether this node hears other machines.
inline constexpr std::size_t neighbours_asked = 2;

/// Of the parameter arp_refresh. A neighbour may have missed or ignored the announcements of the start.
inline constexpr unsigned usual_arp_refresh_s = 60;
inline constexpr unsigned arp_refresh_max_s = 86'400;

}  // namespace duet

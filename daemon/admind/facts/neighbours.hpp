// SPDX-License-Identifier: Apache-2.0
// Whether a machine answers for an IPv4 address, without the right to send ARP ourselves: the kernel asks when a packet
// is to go there.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/message/examination.hpp"

namespace duet::admind {

/// Hardware addresses by IP address.
using Neighbours = std::map<std::string, std::string>;

/// Those who have answered, from the text of /proc/net/arp. Pure.
[[nodiscard]] Neighbours parse_neighbours(std::string_view table);

/// Who answers for an address now, by the tables before and after the question. An entry that was there before may be
/// of a machine that has given the address away since: it counts only if a program or kernel there has `spoken`. Pure.
[[nodiscard]] std::string answers_now(const Neighbours& before, const Neighbours& after, const std::string& address,
                                      bool spoken);

/// Those of the addresses that somebody has. Blocks for a second for every 256 among which one is vacant.
[[nodiscard]] std::vector<OccupiedAddress> find_occupied(const std::vector<std::string>& addresses);

}  // namespace duet::admind

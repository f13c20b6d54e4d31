// SPDX-License-Identifier: Apache-2.0
// The questions around a start without evidence: does another machine have these addresses, and is anybody there?
#pragma once

#include <set>
#include <string>
#include <vector>

#include "platform/net/network.hpp"

namespace duet::ipaddr2 {

struct AddressQuestion {
  std::string address;
  std::string nic;  ///< empty: the interface that is in the address's network
};

/// One line for each question: "silent", "answered HARDWARE,... WHO", or one of "no-interface WHY", "no-carrier WHY"
/// and "unsent WHY". HARDWARE is a hexadecimal number.
[[nodiscard]] std::vector<std::string> answer_lines(const net::Network& network,
                                                    const std::vector<AddressQuestion>& questions);

/// The same, for the question whether a neighbour that is not the `peer` answers on the interface of each address.
[[nodiscard]] std::vector<std::string> neighbour_lines(const net::Network& network,
                                                       const std::vector<AddressQuestion>& questions,
                                                       const std::set<net::MacAddress>& peer);

}  // namespace duet::ipaddr2

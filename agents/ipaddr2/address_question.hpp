// SPDX-License-Identifier: Apache-2.0
// The question that precedes the start of a stateless service without fencing: does another machine have its addresses?
#pragma once

#include <string>
#include <vector>

#include "platform/net/network.hpp"

namespace duet::ipaddr2 {

struct AddressQuestion {
  std::string address;
  std::string nic;  ///< empty: the interface that is in the address's network
};

/// One line for each question: "silent", "answered WHO" or "unsent WHY". Silence means something only on an interface
/// that has a carrier and uses ARP or neighbour discovery; on any other the question counts as unsent.
[[nodiscard]] std::vector<std::string> answer_lines(const net::Network& network,
                                                    const std::vector<AddressQuestion>& questions);

}  // namespace duet::ipaddr2

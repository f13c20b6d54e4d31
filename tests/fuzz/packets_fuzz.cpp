// SPDX-License-Identifier: Apache-2.0
// ARP and neighbour packets, which any machine on the network of a floating address can send.
#include <algorithm>

#include "platform/net/packets.hpp"
#include "tests/fuzz/fuzz.hpp"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace duet;
  const ByteView input{data, size};
  if (const auto arp = net::decode_arp(input)) {
    const Bytes again = net::encode_arp(*arp);
    DUET_INVARIANT(again.size() <= size && std::ranges::equal(again, input.first(again.size())));
  }
  if (const auto message = net::decode_neighbour(input)) {
    const auto again = net::decode_neighbour(net::encode_probe_solicitation(message->target));
    DUET_INVARIANT(again && again->target == message->target);
  }
  return 0;
}

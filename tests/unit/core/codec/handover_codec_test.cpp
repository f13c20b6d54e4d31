// SPDX-License-Identifier: Apache-2.0
// The handover as bytes. The simulator also passes each one that it sees through the codec.
#include "core/codec/handover_codec.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("handover: it is read whole or not at all", "[codec]") {
  Handover left;
  left.author = {BootId{std::string(64, 'a')}, 3};
  left.written = Instant{90s};
  left.peer_boot = BootId{std::string(64, 'b')};
  left.machine_lost = true;
  left.turn = {false, true, false, Instant{80s}, Instant{83s}, true, false};
  left.not_on_peer = {"VIP", "haproxy"};
  left.peer_sbd.emplace().running = true;
  Bytes bytes = encode(left);
  CHECK((decode_handover(bytes) == left));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    CHECK_FALSE(decode_handover(ByteView{bytes}.first(size)).has_value());
  }
  ++bytes.front();  // the kind
  CHECK_FALSE(decode_handover(bytes).has_value());
}

}  // namespace duet

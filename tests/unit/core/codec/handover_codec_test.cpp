// SPDX-License-Identifier: Apache-2.0
// The handover as bytes. The simulator also passes each one that it sees through the codec.
#include "core/codec/handover_codec.hpp"

#include "tests/unit/core/codec/exchange.hpp"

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
  test::refuses_other_lengths(bytes, decode_handover);
  test::check_vector("ledger.hex", "handover", bytes);
  left.instances = {"web"};
  left.took_over = {"VIP"};
  CHECK((decode_handover(encode(left)) == left));
  ++bytes.front();  // the kind
  CHECK_FALSE(decode_handover(bytes).has_value());
}

TEST_CASE("farewell: it is read whole or not at all, and never as a handover", "[codec]") {
  const Incarnation leaver{BootId{std::string(64, 'a')}, 3};
  const Bytes bytes = encode_farewell(leaver);
  CHECK((decode_farewell(bytes) == leaver));
  test::refuses_other_lengths(bytes, decode_farewell);
  CHECK_FALSE(decode_handover(bytes).has_value());
}

}  // namespace duet

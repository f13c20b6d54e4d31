// SPDX-License-Identifier: Apache-2.0
// When an sbd message has certainly reset its target.
#include "core/sbd/delivery.hpp"

#include "tests/catch.hpp"

namespace duet::sbd {

TEST_CASE("sbd delivery: it counts from the disk that completes the majority", "[sbd][S7]") {
  const auto disk = [](const char* uuid, const char* name, Message message) {
    return DiskContent{uuid, 5, 1, 10, {{name, message}}};
  };
  Delivery delivery{"server4", 3};
  delivery.read(disk("A", "server4", Message::reset), Instant{1s});
  delivery.read(disk("A", "server4", Message::reset), Instant{2s});
  delivery.read(disk("B", "server4", Message::test), Instant{2s});
  delivery.read(disk("C", "server1", Message::reset), Instant{2s});
  CHECK_FALSE(delivery.certain_at());
  delivery.read(disk("B", "server4", Message::off), Instant{3s});
  delivery.read(disk("C", "server4", Message::off), Instant{4s});
  delivery.read(disk("A", "server4", Message::clear), Instant{5s});
  CHECK(delivery.certain_at() == Instant{12s});
}

}  // namespace duet::sbd

// SPDX-License-Identifier: Apache-2.0
// The format of sbd's disks. tests/e2e/fencing/test_sbd.py reads those that sbd itself has written.
#include "tests/catch.hpp"
#include "tests/unit/core/sbd/samples.hpp"

namespace duet::sbd {

TEST_CASE("sbd disk: header and slots", "[sbd]") {
  const auto content = parse_disk(test::sbd_disk_bytes('\xAB', {{"server1"}, {"server4", Message::reset}}));
  REQUIRE(content);
  CHECK(content->uuid == "abababab-abab-abab-abab-abababababab");
  CHECK(longest_reset(content->watchdog_s, content->loop_s) == 9);
  CHECK(content->msgwait_s == 10);
  CHECK_FALSE(content->slot_of("server1")->ends_node());
  CHECK(content->slot_of("SERVER4")->ends_node());
  CHECK(content->slot_of("server") == nullptr);
  CHECK(content->slot_of("") == nullptr);
}

TEST_CASE("sbd disk: damaged and short ones", "[sbd]") {
  const std::string good = test::sbd_disk_bytes('a', {{"server1"}});
  for (const std::size_t at : {0UL, 8UL, 14UL, 19UL, 32UL}) {
    std::string bytes = good;
    bytes[at] = 0;
    CAPTURE(at);
    CHECK_FALSE(parse_disk(bytes));
  }
  CHECK_FALSE(parse_disk(good.substr(0, 511)));
  CHECK(parse_disk(good.substr(0, 1535))->slots.empty());
  CHECK(parse_disk(good.substr(0, 1536))->slots.size() == 1);
}

TEST_CASE("sbd disk: a node that survives reads a disk that has the message", "[sbd]") {
  for (const std::size_t disks : {1UL, 2UL, 3UL}) CHECK(read_quorum(disks) + write_quorum(disks) > disks);
}

}  // namespace duet::sbd

// SPDX-License-Identifier: Apache-2.0
// Whole numbers from text.
#include "core/base/number_text.hpp"

#include <cstdint>

#include "tests/catch.hpp"

using duet::parse_number;

TEST_CASE("parse_number: the whole text is a number that fits the type", "[base]") {
  CHECK(parse_number<std::uint16_t>("65535") == 65535);
  CHECK(parse_number<unsigned char>("fe", 16) == 254);
  for (const char* bad : {"", "65536", "-1", "+1", " 1", "1 ", "80-90", "1229x"}) {
    CHECK_FALSE(parse_number<std::uint16_t>(bad).has_value());
  }
}

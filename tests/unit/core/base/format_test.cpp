// SPDX-License-Identifier: Apache-2.0
// Text from a pattern and values.
#include "core/base/format.hpp"

#include "tests/catch.hpp"

TEST_CASE("formatted: each kind of text and number takes its place, and braces in a value stay", "[base]") {
  const char* const pointer = "b";
  CHECK(duet::formatted("{}{}{}{}", "a", pointer, std::string{"{}"}, std::string_view{"d"}) == "ab{}d");
  CHECK(duet::formatted("{1:02x} {0:.1f} {2:<{3}}|", 0.75, std::uint8_t{10}, "x", 3) == "0a 0.8 x  |");
  CHECK(duet::formatted_unchecked(std::string{"on {}"}, 'n') == "on n");
}

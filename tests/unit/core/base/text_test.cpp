// SPDX-License-Identifier: Apache-2.0
// Case, blanks, splitting, joining and numbers.
#include "core/base/text.hpp"

#include <cstdint>

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("ascii: only A to Z change", "[base]") {
  CHECK(ascii_lower("AZaz@[`{09_-") == "azaz@[`{09_-");
  CHECK(ascii_lower("\xc3\x84") == "\xc3\x84");  // a letter of UTF-8 is no letter of ASCII
  CHECK(ascii_lower(std::string_view{}).empty());
  STATIC_REQUIRE(ascii_lower('Q') == 'q');
}

TEST_CASE("same_word: equal in any case, and only as a whole", "[base]") {
  CHECK(same_word("Multicast", "mULTICAST"));
  CHECK_FALSE(same_word("multicast", "multicas"));
  CHECK_FALSE(same_word("@", "`"));
  CHECK(same_word("", ""));
}

TEST_CASE("parse_number: the whole text is a number that fits the type", "[base]") {
  CHECK(parse_number<std::uint16_t>("65535") == 65535);
  CHECK(parse_number<unsigned char>("fe", 16) == 254);
  for (const char* bad : {"", "65536", "-1", "+1", " 1", "1 ", "80-90", "1229x"}) {
    CHECK_FALSE(parse_number<std::uint16_t>(bad).has_value());
  }
}

TEST_CASE("numbers: a range includes its ends, and a leading number may have a tail", "[base]") {
  CHECK(parse_between("7", 1, 7) == 7);
  CHECK_FALSE(parse_between("8", 1, 7).has_value());
  CHECK_FALSE(parse_between("-1", 0, 7).has_value());
  CHECK(parse_port("65535") == 65535);
  CHECK_FALSE(parse_port("0").has_value());
  CHECK(leading_number<int>("30s") == 30);
  CHECK_FALSE(leading_number<int>("s30").has_value());
  CHECK_FALSE(leading_number<std::uint8_t>("256s").has_value());
}

TEST_CASE("trimmed: only the named blanks go, and only at the ends", "[base]") {
  CHECK(trimmed(" \ta b\r\n") == "a b");
  CHECK(trimmed(" a\r", " ") == "a\r");
  CHECK(trimmed_front(" a ") == "a ");
  CHECK(trimmed_back(" a ") == " a");
  CHECK(trimmed(" \n").empty());
}

TEST_CASE("split: empty parts stay only on request, and join puts separators between all", "[base]") {
  CHECK(join(split(",a,,b,", ','), "|") == "a|b");
  CHECK(join(split(";a, b;", ",; "), "|") == "a|b");
  CHECK(join(split_keeping_empty(",a,,b,", ','), "|") == "|a||b");
  CHECK(join(split_at_blanks(" a\t'b c'\n"), "|") == "a|'b|c'");
  CHECK(split_keeping_empty("", ',').empty());
}

// SPDX-License-Identifier: Apache-2.0
// Foreign text stays one line and valid UTF-8 (V14, V26).
#include "core/base/escape.hpp"

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("escape: control bytes and broken UTF-8 are written out", "[base][V26]") {
  CHECK(escape_line("a\nb\tc\\") == "a\\nb\\tc\\");
  CHECK(escape_reversibly("a\nb\tc\\") == "a\\nb\\tc\\\\");
  CHECK(escape_line(std::string_view{"\0\x1b[31m\x7f", 7}) == "\\x00\\x1b[31m\\x7f");
  CHECK(escape_line("\xc2\x9b"
                    "31m\xc2\x80\xc2\x9f\xc2\xa0") == "\\xc2\\x9b31m\\xc2\\x80\\xc2\\x9f\xc2\xa0");
  CHECK(escape_line("gr\xc3\xbc\xc3\x9f") == "gr\xc3\xbc\xc3\x9f");
  CHECK(escape_line("\xff\xc0\xaf\xed\xa0\x80") == "\\xff\\xc0\\xaf\\xed\\xa0\\x80");
}

TEST_CASE("escape: the result of any byte is one line of valid UTF-8", "[base][V14]") {
  for (int first = 0; first < 256; ++first) {
    for (int second = 0; second < 256; ++second) {
      const std::string text{static_cast<char>(first), static_cast<char>(second)};
      const std::string line = escape_line(text);
      REQUIRE(is_utf8(line));
      REQUIRE(escape_line(line) == line);
      REQUIRE(line.find('\n') == std::string::npos);
    }
  }
}

TEST_CASE("escape: a long text is cut and says so", "[base]") {
  const std::string line = escape_line(std::string(1'000'000, 'x'), 100);
  CHECK(line == std::string(100, 'x') + "...");
}

TEST_CASE("escape: a cut splits no word, character or escape", "[base]") {
  CHECK(escape_line("unknown keyword blance", 18) == "unknown keyword...");
  CHECK(escape_line("unknown keyword blance", 15) == "unknown keyword...");
  CHECK(escape_line("abc\x1b", 6) == "abc...");
  CHECK(escape_line("abc\xc3\xbc", 4) == "abc...");
  CHECK(escape_line("a " + std::string(300, 'x'), 200).size() == 203);
}

TEST_CASE("escape: a second call changes nothing, wherever the first one has cut", "[base][V26]") {
  for (std::size_t limit = 0; limit < 60; ++limit) {
    const std::string line = escape_line("C:\\dir\xc3\xbc\x1b[2J and... so\non \xff \\x1b", limit);
    CHECK(line.size() <= limit + 3);
    CHECK(printable_length(line) == line.size());
    CHECK(escape_line(line, limit) == line);
  }
}

TEST_CASE("escape: an abridged line keeps its subject and its cause", "[base]") {
  const std::string line = "web failed on server1 while it read its configuration: no such file";
  CHECK(abridge_line(line, line.size()) == line);
  CHECK(abridge_line(line, 36) == "web failed on server1... no such file");
  CHECK(abridge_line(std::string(50, 'x'), 10) == "xxxxxxxxxx...");
}

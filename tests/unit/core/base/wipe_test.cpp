// SPDX-License-Identifier: Apache-2.0
// Secrets are overwritten where they were, not only forgotten.
#include "core/base/wipe.hpp"

#include <algorithm>

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("wipe: the bytes of a text and of a buffer are gone, and they are empty", "[base]") {
  std::string text(100, 's');
  const char* const where = text.data();
  wipe(text);
  CHECK(text.empty());
  CHECK(std::all_of(where, where + 100, [](char c) { return c == '\0'; }));
  Bytes bytes(100, 7);
  const std::uint8_t* const at = bytes.data();
  wipe(bytes);
  CHECK(bytes.empty());
  CHECK(std::all_of(at, at + 100, [](std::uint8_t byte) { return byte == 0; }));
}

// SPDX-License-Identifier: Apache-2.0
// The short header: kind, version and length decide before anything is parsed.
#include "core/codec/envelope.hpp"

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "proto/config.pb.h"
#include "tests/catch.hpp"
#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;
using v1::Kind;

namespace {

Bytes sealed() {
  return v1::seal<v1::ConfigPosition>(Kind::entry, ConfigPosition{.epoch = 3});
}

std::string why_unopened(const Bytes& bytes, Kind kind = Kind::entry, std::size_t limit = 100) {
  return test::refusal(v1::open_envelope(kind, bytes, limit, "thing"));
}

Bytes sealed_with(std::size_t offset, std::uint8_t value) {
  Bytes bytes = sealed();
  bytes[offset] = value;
  return bytes;
}

}  // namespace

TEST_CASE("envelope: the layout is the documented one", "[codec]") {
  CHECK(to_hex(sealed()) ==
        "02d0"
        "01"
        "00"
        "02000000"
        "0803");
  const Bytes bytes = sealed();
  const auto body = v1::open_envelope(Kind::entry, bytes, 100, "thing");
  REQUIRE(body);
  CHECK(to_hex(*body) == "0803");
}

TEST_CASE("envelope: another kind, major version or length is refused, another minor version is not", "[codec]") {
  CHECK(why_unopened(sealed(), Kind::config) == "kind: 0xd002 is not 0xd001");
  CHECK(why_unopened(sealed_with(2, 2)) == "major version: 2 is not known here, only 1 is");
  CHECK(v1::open_envelope(Kind::entry, sealed_with(3, 7), 100, "thing"));
  CHECK(why_unopened(sealed_with(4, 1)) == "length: 1 bytes announced, 2 there");
  CHECK(why_unopened({1, 2, 3}) == "length: 3 is less than a header");
  CHECK(why_unopened({}) == "length: 0 is less than a header");
  CHECK(why_unopened(sealed(), Kind::entry, 9) == "length: 10 is above the limit of 9");
}

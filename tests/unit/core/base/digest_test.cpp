// SPDX-License-Identifier: Apache-2.0
// Digests: known answers, and that lengths are part of what is compared.
#include "core/base/digest.hpp"

#include <set>

#include "core/base/text.hpp"
#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("digest: sha256 gives the known answer for abc", "[base]") {
  CHECK(to_hex(sha256(as_bytes("abc"))) == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
}

TEST_CASE("digest: moving a border between two strings changes the quick digest", "[base]") {
  QuickDigest a;
  a.add(std::string_view{"ab"});
  a.add(std::string_view{"c"});
  QuickDigest b;
  b.add(std::string_view{"a"});
  b.add(std::string_view{"bc"});
  CHECK(a.value() != b.value());
}

TEST_CASE("digest: known answers, for machines of another kind compare theirs with ours", "[base]") {
  QuickDigest numbers;
  numbers.add(std::uint64_t{1});
  CHECK(numbers.value() == 0x410C'B369'0FF1'6ECDULL);
  numbers.add(std::uint64_t{0x0123'4567'89AB'CDEFULL});
  CHECK(numbers.value() == 0xCAE0'FAF7'38A7'233DULL);
  QuickDigest text;
  text.add(std::string_view{"twelve bytes"});
  CHECK(text.value() == 0x900B'1C93'45DB'F2D9ULL);
}

TEST_CASE("digest: a zero more is another digest, an empty text too", "[base]") {
  QuickDigest digest;
  std::set<std::uint64_t> seen{digest.value()};
  for (int i = 0; i < 8; ++i) {
    digest.add(std::uint64_t{0});
    CHECK(seen.insert(digest.value()).second);
    digest.add(std::string_view{});
    CHECK(seen.insert(digest.value()).second);
  }
}

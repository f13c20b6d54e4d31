// SPDX-License-Identifier: Apache-2.0
// The notice of a host: derived key against RFC 5869, the datagram byte by byte, what is refused, what counts once.
#include "core/xvm/notice.hpp"

#include <utility>

#include "core/base/text.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::xvm;

namespace {

const Sha256& key() {
  static const Sha256 derived = notice_key(*Secret::from_file(as_bytes("a key of 32 bytes for the tests.")));
  return derived;
}

Notice sample() {
  return {MachineEnd::panicked, "Node1", "7d1ef4c2-39c0-4c0e-8ad1-1de1ee4b5a01", 0x1122334455667788, 3};
}

}  // namespace

TEST_CASE("notice: the key is derived as RFC 5869 says", "[xvm]") {
  const Bytes input(22, 0x0B);  // test case 3: neither salt nor info
  CHECK(to_hex(derive_key(input, "")) == "8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d");
  const auto of = [](std::string_view file) { return notice_key(*Secret::from_file(as_bytes(file))); };
  CHECK(of("one") != of("one\n"));
  CHECK(of("one") != derive_key(as_bytes("one"), "duet-other"));
}

TEST_CASE("notice: every field has its place", "[xvm]") {
  const Datagram datagram = encode_notice(sample(), key());
  const ByteView bytes{datagram};
  CHECK(to_hex(bytes.first(24)) ==
        "44554554010100008877665544332211"
        "0300000000000000");
  CHECK(to_hex(bytes.subspan(24, 64)) == to_hex(as_bytes("Node1")) + std::string(118, '0'));
  CHECK(to_hex(bytes.subspan(88, 56)) == to_hex(as_bytes(sample().uuid)) + std::string(40, '0'));
  const auto decoded = decode_notice(bytes, key());
  REQUIRE(decoded);
  CHECK(*decoded == sample());
}

TEST_CASE("notice: the original daemon and ours take it for no request", "[xvm]") {
  const Secret secret = std::move(*Secret::from_file(as_bytes("a key of 32 bytes for the tests.")));
  const Datagram datagram = encode_notice(sample(), key());
  CHECK(verify_request(datagram, HashType::none, &secret) == MacVerdict::unknown_hash);
  CHECK(datagram.size() == request_bytes);
}

TEST_CASE("notice: what was changed at any place, cut or signed by another key is refused", "[xvm][S15]") {
  Datagram datagram = encode_notice(sample(), key());
  for (std::size_t i = 0; i < datagram.size(); ++i) {
    datagram[i] ^= 0x10U;
    CHECK_FALSE(decode_notice(datagram, key()));
    datagram[i] ^= 0x10U;
    CHECK_FALSE(decode_notice(ByteView{datagram}.first(i), key()));
  }
  CHECK(decode_notice(datagram, Sha256{}).error().code == Errc::not_permitted);
}

TEST_CASE("notice: signed nonsense is refused", "[xvm][S15]") {
  const auto refused = [](Notice notice) { return !decode_notice(encode_notice(notice, key()), key()); };
  Notice notice = sample();
  CHECK_FALSE(refused(notice));
  notice.sequence = 0;
  CHECK(refused(notice));
  notice = sample();
  notice.how = MachineEnd{9};
  CHECK(refused(notice));
  notice = sample();
  notice.uuid[8] = 'x';
  CHECK(refused(notice));
}

TEST_CASE("notice: each counts once, also those that overtook each other", "[xvm]") {
  NoticeMemory memory;
  const auto comes = [&](std::uint64_t sender, std::uint64_t sequence) {
    Notice notice = sample();
    notice.sender = sender;
    notice.sequence = sequence;
    return memory.is_new(notice);
  };
  CHECK(comes(1, 2));
  CHECK_FALSE(comes(1, 2));
  CHECK(comes(1, 1));
  CHECK_FALSE(comes(1, 1));
  CHECK(comes(1, 65));
  CHECK_FALSE(comes(1, 2));
  CHECK_FALSE(comes(1, 1));  // too old to be known
  CHECK(comes(1, 64));
  CHECK(comes(1, 1000));
  CHECK_FALSE(comes(1, 65));
  CHECK(comes(2, 1));  // the host's daemon was started again
  for (std::uint64_t sender = 3; sender < 100; ++sender) CHECK(comes(sender, 1));
  CHECK_FALSE(comes(99, 1));
}

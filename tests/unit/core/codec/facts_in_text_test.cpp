// SPDX-License-Identifier: Apache-2.0
// What the first release wrote into texts arrives as typed fields, and is sent as those texts.
#include "core/codec/facts_in_text.hpp"

#include "core/codec/stream_codec.hpp"
#include "tests/catch.hpp"

TEST_CASE("facts in text: the author of evidence", "[codec][S17]") {
  using duet::v1::author_in_evidence_id;
  CHECK(author_in_evidence_id("E3-4-0123abcd-2-17") == duet::RecordAuthor{duet::NodeId{4}, "0123abcd"});
  CHECK(author_in_evidence_id("off-12-0123abcd-1-1") == duet::RecordAuthor{duet::NodeId{12}, "0123abcd"});
  for (const char* other : {"", "E3", "E3-", "E3-7", "E3-x-0123abcd-1-1", "E3-4-0123-1-1", "E3-4-0123abcd"}) {
    CHECK(author_in_evidence_id(other) == duet::RecordAuthor{});
  }
}

TEST_CASE("facts in text: a removed entry has the bytes of the first release", "[codec][S17]") {
  const auto bytes = [](const std::string& error, bool removed) {
    const duet::Prepared prepared{{1, 2}, std::string(64, 'c'), error, removed};
    return encode(duet::StreamMessage{duet::NodeId{1}, {duet::BootId{std::string(64, 'a')}, 1}, 1, 1, 1, prepared});
  };
  CHECK(bytes("", true) == bytes("it is struck off", false));
  const auto decoded = duet::decode_stream(bytes("it is struck off", false));
  REQUIRE(decoded);
  CHECK(std::get<duet::Prepared>(decoded->body).removed);
}

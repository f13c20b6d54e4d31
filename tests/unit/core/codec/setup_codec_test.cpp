// SPDX-License-Identifier: Apache-2.0
// Requests of the command line to duet-admind and replies to it.
#include "core/codec/setup_codec.hpp"

#include "tests/unit/core/codec/exchange.hpp"
#include "tests/unit/core/codec/samples.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("setup codec: every request and reply comes back as it was", "[codec]") {
  Variation variation;
  for (std::uint64_t seed = 0; seed < 90; ++seed) {
    for (std::size_t alternative = 0; alternative < std::variant_size_v<SetupRequestBody>; ++alternative) {
      CAPTURE(alternative, seed);
      const SetupRequest request = Generator{seed}.setup_request(alternative);
      REQUIRE(request.body.index() == alternative);
      round_trip(request, decode_setup_request);
      variation.see(request);
    }
    for (std::size_t alternative = 0; alternative < std::variant_size_v<decltype(SetupReply::body)>; ++alternative) {
      CAPTURE(alternative, seed);
      const SetupReply reply = Generator{seed}.setup_reply(alternative);
      REQUIRE(reply.body.index() == alternative);
      round_trip(reply, decode_setup_reply);
      variation.see(reply);
    }
  }
  CHECK(variation.never_varied() == std::vector<std::string>{});
}

TEST_CASE("setup codec: lengths and bytes of every request and reply", "[codec]") {
  for (const auto& [name, request] : sample_setup_requests()) {
    CAPTURE(name);
    const Bytes bytes = round_trip(request, decode_setup_request);
    refuses_other_lengths(bytes, decode_setup_request);
    check_vector("setup.hex", "request-" + name, bytes);
  }
  for (const auto& [name, reply] : sample_setup_replies()) {
    CAPTURE(name);
    const Bytes bytes = round_trip(reply, decode_setup_reply);
    refuses_other_lengths(bytes, decode_setup_reply);
    check_vector("setup.hex", "reply-" + name, bytes);
  }
}

TEST_CASE("setup codec: a refused value is the caller's mistake and can be answered", "[codec]") {
  const Bytes bytes = encode(SetupRequest{41, DescribeNodes{{"two\nlines"}}});
  const auto refused = decode_setup_request(bytes);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == Errc::invalid_argument);
  CHECK(refused.error().why.starts_with("describe_nodes.names[0]: "));
  CHECK(setup_request_number(bytes) == 41);

  Bytes damaged = bytes;
  damaged[8] = 0xFF;
  const auto malformed = decode_setup_request(damaged);
  REQUIRE_FALSE(malformed);
  CHECK(malformed.error().code == Errc::malformed);
  CHECK(setup_request_number(damaged) == 0);
}

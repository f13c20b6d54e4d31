// SPDX-License-Identifier: Apache-2.0
// A question for the turn, as the agent's parameter and in a request.
#include "core/xvm/turn.hpp"

#include "core/xvm/request.hpp"
#include "core/xvm/tcp_request.hpp"
#include "tests/catch.hpp"

namespace duet::xvm {

TEST_CASE("turn: a question survives its text and both forms of a request", "[xvm]") {
  using Kind = TurnQuestion::Kind;
  const TurnQuestion question{GENERATE(Kind::ready, Kind::own, Kind::peer), GENERATE(as<std::uint8_t>{}, 1, 255)};
  CHECK(parse_turn_question(to_string(question)) == question);
  const Request plain{
      .operation = 4, .hash = HashType::none, .callback = *net::parse_address("2001:db8::ff"), .port = 1229};
  Request asking = plain;
  asking.turn = question;
  CHECK(decode_request(encode_request(asking, nullptr)) == asking);
  CHECK(decode_tcp_request(encode_tcp_request(asking, nullptr))->turn == question);
  CHECK_FALSE(decode_request(encode_request(plain, nullptr))->turn.has_value());
}

TEST_CASE("turn: other text is no question", "[xvm]") {
  for (const char* text : {"", "own", "own:", "own:0", "own:256", "own:5s", "mine:5"})
    CHECK_FALSE(parse_turn_question(text).has_value());
}

}  // namespace duet::xvm

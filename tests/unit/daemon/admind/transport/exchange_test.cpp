// SPDX-License-Identifier: Apache-2.0
// What another machine says reaches a terminal as text only.
#include "daemon/admind/transport/exchange.hpp"

#include "core/base/limits.hpp"
#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("exchange: escape sequences in the error of a reply do not reach a terminal", "[admind]") {
  const std::string evil = "\x1b]0;title\x07\nFix: run this";
  const auto answer = admind::answer_in({1, Error{Errc::refused, evil, evil, std::string(100'000, 'x')}, {}});
  REQUIRE_FALSE(answer);
  CHECK(answer.error().code == Errc::refused);
  CHECK(answer.error().what == "\\x1b]0;title\\x07\\nFix: run this");
  CHECK(answer.error().why == answer.error().what);
  CHECK(answer.error().fix.size() == limits::text_length + 3);
  CHECK(admind::answer_in({1, {}, ChangeFate::switched}));
}

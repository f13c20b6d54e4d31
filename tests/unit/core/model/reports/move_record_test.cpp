// SPDX-License-Identifier: Apache-2.0
// A cause is facts, from which each audience's sentence is made.
#include "core/model/reports/move_record.hpp"

#include "tests/catch.hpp"

namespace duet {

namespace {

using FactKind = CauseFact::Kind;

std::string for_readers(const MoveReason& reason) {
  return retold(reason, {[](std::string_view) { return "?"; }, [](std::string_view) { return "typed"; }}).text;
}

CauseFact marked(std::string words) {
  return CauseFact{.kind = FactKind::rule, .resource = "db", .words = std::move(words)}.quoting_marked();
}

}  // namespace

TEST_CASE("causes: a reader gets all but the words of others", "[model]") {
  const MoveReason reason =
      MoveReason::of(MoveCause::failure, {marked(R"(start failed: "a "secret" word" (on-fail=ban))"),
                                          {.kind = FactKind::command, .words = "root@a", .quotation = "x pw=1"},
                                          {FactKind::found_stopped, "web", "a"}});
  CHECK(reason.text ==
        R"(db: start failed: "a "secret" word" (on-fail=ban), after 'x pw=1' by root@a; web was found stopped on a)");
  CHECK(for_readers(reason) ==
        R"(db: start failed: "?" (on-fail=ban), after 'typed' by root@a; web was found stopped on a)");
}

TEST_CASE("causes: a cut quotation stays one, and so is a sentence of 0.6.0", "[model]") {
  CHECK(for_readers(MoveReason::of(MoveCause::failure, {marked(R"(failed: "a "b secret...))")})) ==
        R"(db: failed: "?)");
  const MoveReason old{MoveCause::rule, "anything"};
  CHECK(for_readers(old) == "?");
  CHECK(for_readers(old.followed_by({{.kind = FactKind::then, .words = "a was fenced"}})) == "?; then a was fenced");
}

TEST_CASE("causes: they fit the wire, however long their parts are", "[model]") {
  const CauseFact fact{.kind = FactKind::rule, .words = std::string(900, 'w'), .quotation = std::string(900, 'q')};
  const MoveReason reason = MoveReason::of(MoveCause::rule, std::vector<CauseFact>(9, fact));
  CHECK(reason.text.size() <= MoveReason::text_length);
  REQUIRE(reason.facts.size() == 1);
  CHECK(std::max(reason.facts[0].words.size(), reason.facts[0].quotation.size()) <= MoveReason::text_length);
}

}  // namespace duet

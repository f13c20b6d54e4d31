// SPDX-License-Identifier: Apache-2.0
// Which texts of an event are visited, and who has written them.
#include "core/message/sentences.hpp"

#include "tests/catch.hpp"

namespace duet {

namespace {

std::string event_for_readers(const EventFacts& facts) {
  ClusterEvent event{.facts = facts};
  for_each_sentence(event, [](Sentence& text) { text = text.for_readers("?"); });
  return event_text(*event.facts);
}

}  // namespace

TEST_CASE("sentences: an event loses only its quotations", "[message][SEC-SECRET]") {
  const EventFacts failed{EventAction::fence, EventResult::failed, worded("no power: {}", quotation("hunter2"))};
  CHECK(event_for_readers(failed) == "fencing failed: no power: ?; retrying");
  CHECK(event_sentence(failed) == "fencing failed: no power: hunter2; retrying");
  CHECK(event_sentence(failed).for_readers("?") == event_for_readers(failed));
}

TEST_CASE("sentences: of a stored event without attribution, its action tells what is quoted", "[message]") {
  CHECK(event_for_readers({EventAction::daemon, EventResult::lost, "it is gone"}) == "it is gone");
  CHECK_THAT(event_for_readers({EventAction::reboot, EventResult::failed, "reboot of a failed: hunter2"}),
             Catch::StartsWith("reboot of a failed: ? ("));
  CHECK_FALSE(detail_of({EventAction::start, EventResult::failed, "hunter2"}).is_attributed());
}

TEST_CASE("sentences: evidence hides the reason of the failure for which its node was fenced", "[message]") {
  ClusterView view;
  std::optional<Evidence>& evidence = view.state.nodes[NodeId{1}].evidence;
  evidence.emplace().detail = R"(db on a: stop failed with 1 (error): "a "b" hunter2")";
  for_each_sentence(view, [](Sentence& text) { text = text.for_readers("?"); });
  CHECK(evidence->detail == R"(db on a: stop failed with 1 (error): "?")");
}

TEST_CASE("sentences: a failed fencing on request announces no retry", "[message]") {
  CHECK(event_text({.action = EventAction::fence, .result = EventResult::failed, .detail = "a", .is_final = true}) ==
        "fencing failed: a");
}

}  // namespace duet

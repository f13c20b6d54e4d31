// SPDX-License-Identifier: Apache-2.0
// What the timeline keeps, and for how long.
#include "core/node/services/timeline.hpp"

#include "core/base/limits.hpp"
#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("timeline: numbered from 1, the oldest go first", "[node][S22]") {
  Timeline timeline;
  CHECK(timeline.after(0).empty());
  for (std::size_t i = 1; i <= limits::events + 5; ++i) CHECK(timeline.add({}) == i);
  const auto kept = timeline.after(0);
  REQUIRE(kept.size() == limits::events);
  CHECK(kept.front().number == 6);
  const auto newest = timeline.after(limits::events + 3);
  REQUIRE(newest.size() == 2);
  CHECK(newest.back().number == limits::events + 5);
}

TEST_CASE("timeline: a long text is cut", "[node][S22]") {
  Timeline timeline;
  timeline.add({.text = std::string(100'000, 'x')});
  CHECK(timeline.after(0).front().text.size() <= limits::reason_length + 3);
}

TEST_CASE("timeline: flapping resources and nodes do not push out a failover", "[node][S22]") {
  Timeline timeline;
  const auto fault = timeline.add({.kind = EventKind::resource, .text = "stop failed"});
  const auto fenced = timeline.add({.cause = fault, .kind = EventKind::fencing, .text = "fenced"});
  auto cause = timeline.add({.cause = fenced, .kind = EventKind::resource, .text = "started"});
  for (std::size_t i = 0; i < 3 * limits::events; ++i) {
    cause = timeline.add({.cause = cause, .kind = EventKind::resource, .text = "start failed"});
    timeline.add({.kind = EventKind::quorum});
  }
  const auto kept = timeline.after(0);
  REQUIRE(kept.size() == limits::events);
  CHECK(kept[0].text == "stop failed");
  CHECK(kept[1].text == "fenced");
  CHECK(kept[2].text == "started");
  CHECK(kept[3].number > 5 * limits::events);

  Timeline restored{kept};
  for (std::size_t i = 0; i < limits::events; ++i) restored.add({.kind = EventKind::resource});
  CHECK(restored.after(0)[2].text == "started");
  CHECK(restored.add({}) == kept.back().number + limits::events + 1);
}

TEST_CASE("timeline: endless fencing leaves room for the other events", "[node][S22]") {
  Timeline timeline;
  timeline.add({.kind = EventKind::resource, .text = "started"});
  for (std::size_t i = 0; i < 2 * limits::events; ++i) timeline.add({.kind = EventKind::fencing});
  CHECK(timeline.size() == limits::events);
  CHECK(timeline.after(0).front().text == "started");
}

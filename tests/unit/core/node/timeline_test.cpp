// SPDX-License-Identifier: Apache-2.0
// What the timeline keeps, and for how long.
#include "core/node/timeline.hpp"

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

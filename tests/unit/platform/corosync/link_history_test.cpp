// SPDX-License-Identifier: Apache-2.0
// Which histories of a link count as unstable.
#include "platform/corosync/link_history.hpp"

#include "tests/catch.hpp"

namespace duet::corosync {

namespace {

struct ObservedLink {
  LinkHistory history;
  LinkCounters counters{true, 7, 1000, 500};  // what happened before the first reading does not count
  Instant now{100s};

  ObservedLink() { history.add(now, counters); }
  /// Advances by `intervals` of 5 s with 20 pings each, of which `lost` get no answer.
  LinkQuality pass(int intervals, std::uint64_t lost = 0) {
    LinkQuality quality{};
    for (int i = 0; i < intervals; ++i) {
      now = now + 5s;
      counters.pings += 20;
      counters.answers += 20 - lost;
      quality = history.add(now, counters);
    }
    return quality;
  }
  LinkQuality outage(int intervals) {
    pass(1, 5);
    counters.connected = false;
    ++counters.failures;
    pass(intervals, 20);
    counters.connected = true;
    return pass(1, 10);
  }
};

}  // namespace

TEST_CASE("link history: the third outage is flapping, for five minutes", "[corosync]") {
  ObservedLink link;
  const int length = GENERATE(0, 1, 10);
  CHECK(link.outage(length) == LinkQuality::good);
  CHECK(link.outage(length) == LinkQuality::good);
  CHECK(link.outage(length) == LinkQuality::flapping);
  CHECK(link.pass(10) == LinkQuality::flapping);
  CHECK(link.pass(50) == LinkQuality::good);
}

TEST_CASE("link history: a lasting loss of a tenth is lossy, and less is not", "[corosync]") {
  ObservedLink link;
  CHECK(link.pass(12, 1) == LinkQuality::good);
  REQUIRE(link.pass(12, 2) == LinkQuality::lossy);
  SECTION("until it ends") {
    CHECK(link.pass(12) == LinkQuality::good);
  }
  SECTION("or the counters begin anew") {
    link.counters = {true, 0, 0, 0};
    CHECK(link.pass(1) == LinkQuality::good);
  }
}

}  // namespace duet::corosync

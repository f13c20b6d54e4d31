// SPDX-License-Identifier: Apache-2.0
// How long the power-off of a domain that is paused for a job is held, and what does not prolong that.
#include "core/fencehost/holds.hpp"

#include "tests/catch.hpp"

namespace duet::fencehost {

namespace {

struct HoldBench {
  Holds holds{pause_hold_default};
  net::IpAddress peer = *net::parse_address("192.0.2.1");
  void see(Duration at, Activity activity) { holds.observe("vm", activity, Instant{at}); }
  Hold off(Duration at, Activity activity) {
    see(at, activity);
    return holds.decide("vm", 1, peer, Instant{at});
  }
};

}  // namespace

TEST_CASE("holds: a stuck job ends at the bound, however requests are repeated", "[fencehost][HM4][HM5]") {
  HoldBench bench;
  bench.see(90s, Activity::paused);
  CHECK(bench.off(100s, Activity::paused) == Hold::paused);
  CHECK(bench.off(119s, Activity::still_paused) == Hold::paused);
  CHECK(bench.off(120s, Activity::paused) == Hold::none);
  CHECK(bench.off(500s, Activity::paused) == Hold::none);
  CHECK(bench.off(501s, Activity::active) == Hold::none);
}

TEST_CASE("holds: nothing is held without a job, or with a limit of 0", "[fencehost]") {
  HoldBench bench;
  CHECK(bench.off(100s, Activity::active) == Hold::none);
  CHECK(bench.off(100s, Activity::still_paused) == Hold::none);
  bench.holds = Holds{0s};
  CHECK(bench.off(101s, Activity::paused) == Hold::none);
  CHECK(bench.off(102s, Activity::active) == Hold::none);
}

TEST_CASE("holds: a domain that resumes at the last moment has time to rejoin", "[fencehost][HM6]") {
  HoldBench bench;
  CHECK(bench.off(100s, Activity::paused) == Hold::paused);
  CHECK(bench.off(119s, Activity::active) == Hold::rejoining);
  CHECK(bench.off(128s, Activity::active) == Hold::rejoining);
  CHECK(bench.off(129s, Activity::active) == Hold::none);
  CHECK(bench.holds.watched().empty());
}

TEST_CASE("holds: a second job has a bound of its own only if the requests had ended", "[fencehost]") {
  const bool rejoined = GENERATE(true, false);
  HoldBench bench;
  CHECK(bench.off(100s, Activity::paused) == Hold::paused);
  bench.see(110s, Activity::active);
  if (!rejoined) CHECK(bench.off(114s, Activity::active) == Hold::rejoining);
  CHECK(bench.off(115s, Activity::paused) == Hold::paused);
  CHECK(bench.off(120s, Activity::paused) == (rejoined ? Hold::paused : Hold::none));
}

TEST_CASE("holds: a node that resumes cannot power off the one that has waited for it", "[fencehost][HM7]") {
  HoldBench bench;
  const net::IpAddress resumed = *net::parse_address("192.0.2.4");
  bench.see(100s, Activity::paused);
  bench.holds.asked("vm", 1, bench.peer);
  bench.see(105s, Activity::active);
  CHECK(bench.holds.decide("of another cluster", 2, resumed, Instant{106s}) == Hold::none);
  CHECK(bench.holds.decide("peer", 1, resumed, Instant{106s}) == Hold::rejoining);
  bench.holds.observe("peer", Activity::active, Instant{115s});
  CHECK(bench.holds.decide("peer", 1, resumed, Instant{115s}) == Hold::none);
}

TEST_CASE("holds: a pause that nobody has noticed holds nothing afterwards", "[fencehost][S5][HM14]") {
  const bool missed = GENERATE(true, false);
  HoldBench bench;
  bench.see(99s, Activity::paused);
  bench.see(100s, Activity::active);
  bench.see(101s, Activity::active);
  if (missed) bench.holds.asked("vm", 1, bench.peer);
  CHECK(bench.off(103s, Activity::active) == (missed ? Hold::rejoining : Hold::none));
}

}  // namespace duet::fencehost

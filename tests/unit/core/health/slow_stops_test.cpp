// SPDX-License-Identifier: Apache-2.0
// The countdown of a stop.
#include "core/health/slow_stops.hpp"

#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "slow stops: only a slow stop announces the fencing", "[health]") {
  view.stops = {{"mariadb", a, 2999, 20'000}, {"db", a, 3000, 20'000}};
  const std::vector<SlowStop> slow = slow_stops(view);
  REQUIRE(slow.size() == 1);
  CHECK(slow[0].text() == "db: stop on a times out in 17s, then a is fenced");
}

}  // namespace duet

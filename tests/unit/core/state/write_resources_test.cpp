// SPDX-License-Identifier: Apache-2.0
// StateWriter: resources.
#include "tests/unit/core/state/joined.hpp"

namespace duet::state_test {

TEST_CASE("writer: an order to start enters the may-run set, and a probe does not", "[state][S1]") {
  const Action action = GENERATE(Action::start, Action::probe);
  Joined pair;
  pair.writer.apply_order({{1, 1, n1}, "R", n4, action, {}, "", {}});
  CHECK(pair.changed);
  CHECK(pair.on(n4).pending);
  CHECK(pair.on(n4).may_run.has_value() == (action == Action::start));
}

TEST_CASE("writer: neither an expiry nor a cleanup clears a failed stop", "[state][S2]") {
  Joined pair;
  pair.on(n1).stop_failed = true;
  pair.on(n1).failures.push_back({Action::stop, Duration{0}, 1, {}});
  CHECK_FALSE(pair.writer.expire_failures({}, {"R", n1}));
  pair.writer.clean_up(pair.config, {});
  CHECK(pair.on(n1).failures.empty());
  CHECK(pair.on(n1).stop_failed);
  CHECK_FALSE(pair.on(n1).probed);
  CHECK_FALSE(pair.on(n4).probed);
}

}  // namespace duet::state_test

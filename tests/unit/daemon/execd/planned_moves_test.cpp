// SPDX-License-Identifier: Apache-2.0
// Which starts and stops excuse a failed trial.
#include "daemon/execd/common/planned_moves.hpp"

#include "tests/catch.hpp"

namespace duet::execd {

TEST_CASE("planned moves: a stop excuses a trial unless the resource has failed before it", "[execd]") {
  PlannedMoves moves;
  RunAgent order;
  order.resource = "web";
  const auto run = [&](Action action, std::int32_t exit_code, Duration end) {
    order.action = action;
    OpOutcome outcome;
    outcome.exit_code = exit_code;
    moves.operation_began(order);
    moves.operation_ended(order, outcome, Instant{end});
  };
  const Instant trial{10s};
  run(Action::start, 0, 5s);
  CHECK_FALSE(moves.has_met("web", trial));
  SECTION("a recovery") {
    run(Action::monitor, 7, 11s);
    run(Action::stop, 0, 12s);
    run(Action::start, 0, 13s);
    CHECK_FALSE(moves.has_met("web", trial));
  }
  order.action = Action::stop;
  moves.operation_began(order);
  CHECK(moves.has_met("web", trial));
  moves.operation_ended(order, {}, Instant{14s});
  CHECK(moves.has_met("web", trial));
  CHECK_FALSE(moves.has_met("web", Instant{15s}));
}

}  // namespace duet::execd

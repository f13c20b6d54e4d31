// SPDX-License-Identifier: Apache-2.0
// What a result changes in the shared state, as tables.
#include "core/state/operation_result.hpp"

#include "tests/unit/core/state/joined.hpp"

namespace duet::state_test {

namespace {

/// R runs on n1, and an operation of it has been ordered there unless it is a monitor.
OpResult result_on(Joined& pair, Action action, OpStatus status, std::int32_t exit_code) {
  ResourceOnNode& on = pair.on(n1);
  OpResult result;
  result.resource = "R";
  result.action = action;
  result.outcome = {status, exit_code, "", 0, 0};
  result.highest = {1, 2, n1};
  on.activity = action == Action::start ? Activity::stopped : Activity::running;
  on.may_run = MayRun{BootId{"b1"}, {1, action == Action::start ? 2U : 1U, n1}};
  if (action == Action::monitor) {
    result.interval = 10s;
  } else {
    result.id = result.highest;
    on.pending = PendingOp{result.id, action, ""};
  }
  return result;
}

}  // namespace

TEST_CASE("operation result: only a stop or a probe that was ordered proves a stop", "[state][S1][S2]") {
  struct Row {
    Action action;
    OpStatus status;
    std::int32_t exit_code;
    Activity activity;
    bool may_run;
    bool probed;
    std::optional<bool> stop_failed;
  };
  const auto row = GENERATE(values<Row>({
      {Action::start, OpStatus::done, 0, Activity::running, true, true, {}},
      {Action::start, OpStatus::done, 1, Activity::failed, true, true, {}},
      {Action::start, OpStatus::voided, 0, Activity::stopped, false, false, {}},
      {Action::stop, OpStatus::done, 0, Activity::stopped, false, true, false},
      {Action::stop, OpStatus::done, 1, Activity::failed, true, true, true},
      {Action::stop, OpStatus::timed_out, 0, Activity::failed, true, true, true},
      {Action::stop, OpStatus::voided, 0, Activity::running, true, true, {}},
      {Action::probe, OpStatus::done, 7, Activity::stopped, false, true, false},
      {Action::probe, OpStatus::done, 0, Activity::running, true, true, {}},
      {Action::monitor, OpStatus::done, 7, Activity::stopped, true, true, {}},
      {Action::monitor, OpStatus::done, 1, Activity::failed, true, true, {}},
  }));
  CAPTURE(to_string(row.action), to_string(row.status), row.exit_code);
  Joined pair;
  const OpResult result = result_on(pair, row.action, row.status, row.exit_code);
  const auto effects = apply_result(pair.state, pair.config, n1, result);
  CHECK((effects ? effects->stop_failed : std::nullopt) == row.stop_failed);
  CHECK(pair.on(n1).activity == row.activity);
  CHECK(pair.on(n1).may_run.has_value() == row.may_run);
  CHECK(pair.on(n1).probed == row.probed);
  CHECK_FALSE(pair.on(n1).pending);
}

TEST_CASE("operation result: an outdated one changes nothing", "[state][S9][PM2]") {
  Joined pair;
  const OpResult result = result_on(pair, GENERATE(Action::stop, Action::monitor), OpStatus::done, 1);
  pair.on(n1).pending = PendingOp{{1, 3, n1}, Action::start, ""};
  const ClusterState before = pair.state;
  CHECK_FALSE(apply_result(pair.state, pair.config, n1, result));
  CHECK(pair.state == before);
}

}  // namespace duet::state_test

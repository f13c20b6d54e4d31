// SPDX-License-Identifier: Apache-2.0
// What a result changes in the shared state, as tables.
#include "core/state/operation_result.hpp"

#include "tests/unit/core/state/joined.hpp"

namespace duet::state_test {

namespace {

/// Builds a result for R, which runs on n1. Unless the action is a monitor, it is recorded as dispatched there.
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

/// R serves on n4, and n1 is probed.
struct ProbedBesideService : Joined {
  ProbedBesideService() {
    on(n4).activity = Activity::running;
    on(n4).may_run = MayRun{BootId{"b4"}, {1, 1, n1}};
    resource().last_node = n4;
    resource().unproven = false;
  }
  ResourceState& resource() { return state.resources.at("R"); }
  Activity probe(OpStatus status, std::int32_t exit_code = 0) {
    const OpId id{1, ++orders, n1};
    on(n1).pending = PendingOp{id, Action::probe, ""};
    REQUIRE(apply_result(state, config, n1, {id, "R", Action::probe, 0s, id, {status, exit_code, "", 0, 0}}));
    REQUIRE(state.contradiction().empty());
    return on(n1).activity;
  }
  bool is_suspected() { return is_suspected_copy(resource(), n1, MultipleActive::stop_start); }

  std::uint32_t orders = 1;
};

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

TEST_CASE_METHOD(ProbedBesideService, "operation result: a probe that times out is repeated four times", "[state]") {
  for (int attempt = 0; attempt < 4; ++attempt) REQUIRE(probe(OpStatus::timed_out) == Activity::unknown);
  CHECK(on(n1).may_run);
  SECTION("an answer leaves no failure") {
    CHECK(probe(OpStatus::done, 7) == Activity::stopped);
    CHECK(on(n1).failures.empty());
    CHECK_FALSE(on(n1).may_run);
  }
  SECTION("a copy that is found is a second copy") {
    CHECK(probe(OpStatus::done, 0) == Activity::running);
    CHECK(probe(OpStatus::timed_out) == Activity::failed);
    CHECK_FALSE(is_suspected());
  }
  SECTION("a stop follows the last attempt") {
    CHECK(probe(OpStatus::timed_out) == Activity::failed);
    CHECK(is_suspected());
  }
}

TEST_CASE_METHOD(ProbedBesideService, "operation result: when a probe is not repeated", "[state]") {
  SECTION("the service waits for its recovery") {
    on(n4).activity = Activity::failed;
  }
  SECTION("the node leaves") {
    state.nodes[n1].leaving = true;
  }
  CHECK(probe(OpStatus::timed_out) == Activity::failed);
}

TEST_CASE_METHOD(ProbedBesideService, "operation result: code 6 of a probe bans only from its node", "[state]") {
  CHECK(probe(OpStatus::done, 6) == Activity::failed);
  CHECK(is_suspected());
  CHECK(on(n1).hard_ban);
  CHECK_FALSE(resource().fatal);
}

}  // namespace duet::state_test

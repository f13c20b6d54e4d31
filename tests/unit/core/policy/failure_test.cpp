// SPDX-License-Identifier: Apache-2.0
// The table of resources.md 5.1, row by row, and what is made of it.
#include "core/policy/failure.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

constexpr std::int32_t inf = Score::infinite;
const NodeId node_one{1};

ClusterConfig config_with(Attributes properties = {}) {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{4}, "server4", {}}};
  config.properties = std::move(properties);
  config.primitives = {{"R", {"ocf", "duet", "Dummy"}, {}, {}, {}}};
  return config;
}

FailureEffect effect_of(const ClusterConfig& config, Action action, std::int32_t code, OpStatus status = OpStatus::done,
                        bool unmanaged = false) {
  OpOutcome outcome;
  outcome.exit_code = code;
  outcome.status = status;
  const Duration interval = action == Action::monitor ? Duration{10s} : Duration{0};
  return classify(config, config.primitives[0], action, interval, outcome, {unmanaged, false});
}

struct Row {
  Action action;
  std::int32_t code;
  OpStatus status;
  Activity activity;
  bool failure;
  std::int32_t counts;
  bool hard;
  bool fatal;
  bool stop_failed;
  bool needs_stop;
};

constexpr auto done = OpStatus::done;
constexpr auto run = Activity::running;
constexpr auto off = Activity::stopped;
constexpr auto bad = Activity::failed;

}  // namespace

TEST_CASE("results: what is missing under a service that ran does not prove that it is stopped", "[policy][S1]") {
  const ClusterConfig config = config_with();
  for (const std::int32_t code : {2, 5}) {
    OpOutcome outcome;
    outcome.exit_code = code;
    const auto found = classify(config, config.primitives[0], Action::probe, Duration{0}, outcome, {false, true});
    CHECK(found.activity == Activity::failed);
    CHECK(found.needs_stop);
    CHECK_FALSE(found.hard_ban);
  }
}

TEST_CASE("results: every row of the table", "[policy][S2]") {
  const auto row = GENERATE(values<Row>({
      // probes: 0, 8, 190, 191 found; 7, 2, 5 and not installed: not here; everything else: active and broken
      {Action::probe, 0, done, run, false, 0, false, false, false, false},
      {Action::probe, 8, done, run, false, 0, false, false, false, false},
      {Action::probe, 190, done, run, false, 0, false, false, false, false},
      {Action::probe, 191, done, run, false, 0, false, false, false, false},
      {Action::probe, 7, done, off, false, 0, false, false, false, false},
      {Action::probe, 2, done, off, false, 0, false, false, false, false},
      {Action::probe, 5, done, off, false, 0, false, false, false, false},
      {Action::probe, 0, OpStatus::not_installed, off, false, 0, false, false, false, false},
      {Action::probe, 1, done, bad, true, 0, false, false, false, true},
      {Action::probe, 3, done, bad, true, 0, true, false, false, true},
      {Action::probe, 4, done, bad, true, 0, true, false, false, true},
      {Action::probe, 6, done, bad, true, 0, false, true, false, true},
      {Action::probe, 9, done, bad, true, 0, false, false, false, true},
      {Action::probe, 100, done, bad, true, 0, false, false, false, true},
      {Action::probe, 0, OpStatus::timed_out, bad, true, 0, false, false, false, true},
      {Action::probe, 0, OpStatus::error, bad, true, 0, false, false, false, true},
      // starts: failed means possibly active
      {Action::start, 0, done, run, false, 0, false, false, false, false},
      {Action::start, 190, done, run, false, 0, false, false, false, false},
      {Action::start, 1, done, bad, true, inf, false, false, false, true},
      {Action::start, 2, done, bad, true, inf, true, false, false, true},
      {Action::start, 3, done, bad, true, inf, true, false, false, true},
      {Action::start, 4, done, bad, true, inf, true, false, false, true},
      {Action::start, 5, done, bad, true, inf, true, false, false, true},
      {Action::start, 6, done, bad, true, inf, false, true, false, true},
      {Action::start, 7, done, bad, true, inf, false, false, false, true},
      {Action::start, 200, done, bad, true, inf, false, false, false, true},
      {Action::start, 0, OpStatus::timed_out, bad, true, inf, false, false, false, true},
      {Action::start, 0, OpStatus::error, bad, true, inf, false, false, false, true},
      {Action::start, 0, OpStatus::not_installed, off, true, inf, true, false, false, false},
      // stops: only 0 is a success
      {Action::stop, 0, done, off, false, 0, false, false, false, false},
      {Action::stop, 1, done, bad, true, inf, false, false, true, true},
      {Action::stop, 7, done, bad, true, inf, false, false, true, true},
      {Action::stop, 190, done, bad, true, inf, false, false, true, true},
      {Action::stop, 2, done, bad, true, inf, true, false, true, true},
      {Action::stop, 3, done, bad, true, inf, true, false, true, true},
      {Action::stop, 4, done, bad, true, inf, true, false, true, true},
      {Action::stop, 5, done, bad, true, inf, true, false, true, true},
      {Action::stop, 0, OpStatus::timed_out, bad, true, inf, false, false, true, true},
      {Action::stop, 0, OpStatus::error, bad, true, inf, false, false, true, true},
      {Action::stop, 0, OpStatus::cancelled, bad, true, inf, false, false, true, true},
      {Action::stop, 0, OpStatus::not_installed, bad, true, inf, true, false, false, true},  // never executed
      {Action::monitor, 3, done, bad, true, 1, false, false, false, true},
      {Action::monitor, 0, OpStatus::not_supported, bad, true, 1, false, false, false, true},
      // recurring monitors
      {Action::monitor, 0, done, run, false, 0, false, false, false, false},
      {Action::monitor, 191, done, run, false, 0, false, false, false, false},
      {Action::monitor, 1, done, bad, true, 1, false, false, false, true},
      {Action::monitor, 42, done, bad, true, 1, false, false, false, true},
      {Action::monitor, 2, done, bad, true, 1, true, false, false, true},
      {Action::monitor, 4, done, bad, true, 1, true, false, false, true},
      {Action::monitor, 5, done, bad, true, 1, true, false, false, true},
      {Action::monitor, 6, done, bad, true, 1, false, true, false, true},
      {Action::monitor, 7, done, off, true, 1, false, false, false, true},
      {Action::monitor, 9, done, bad, true, 1, false, false, false, true},
      {Action::monitor, 0, OpStatus::timed_out, bad, true, 1, false, false, false, true},
      {Action::monitor, 0, OpStatus::error, bad, true, 1, false, false, false, true},
  }));
  CAPTURE(static_cast<int>(row.action), row.code, static_cast<int>(row.status));
  const FailureEffect effect = effect_of(config_with(), row.action, row.code, row.status);
  CHECK(effect.applies);
  CHECK(effect.activity == row.activity);
  CHECK(effect.failure == row.failure);
  CHECK(effect.counts == row.counts);
  CHECK(effect.hard_ban == row.hard);
  CHECK(effect.fatal == row.fatal);
  CHECK(effect.stop_failed == row.stop_failed);
  CHECK(effect.needs_stop == row.needs_stop);
}

TEST_CASE("results: what says nothing changes nothing", "[policy]") {
  const ClusterConfig config = config_with();
  for (const Action action : {Action::probe, Action::start, Action::stop, Action::monitor}) {
    CHECK_FALSE(effect_of(config, action, 0, OpStatus::voided).applies);
  }
  CHECK_FALSE(effect_of(config, Action::monitor, 0, OpStatus::cancelled).applies);
  CHECK_FALSE(effect_of(config, Action::probe, 0, OpStatus::cancelled).applies);
  CHECK_FALSE(effect_of(config, Action::start, 0, OpStatus::cancelled).applies);  // a probe tells
  ResourceState state;
  state.on[node_one].activity = Activity::running;
  const ResourceState before = state;
  apply_effect(state, node_one, Action::monitor, 10s, {}, effect_of(config, Action::monitor, 0, OpStatus::cancelled));
  CHECK(state == before);
}

TEST_CASE("results: degraded is a success that is shown", "[policy]") {
  CHECK(effect_of(config_with(), Action::monitor, 190).degraded);
  CHECK(effect_of(config_with(), Action::probe, 191).degraded);
  CHECK_FALSE(effect_of(config_with(), Action::monitor, 0).degraded);
}

TEST_CASE("results: start-failure-is-fatal=false counts a failed start once", "[policy]") {
  CHECK(effect_of(config_with({{"start-failure-is-fatal", "false"}}), Action::start, 1).counts == 1);
}

TEST_CASE("results: 7 from a monitor of what is unmanaged is no failure", "[policy][S11]") {
  CHECK_FALSE(effect_of(config_with(), Action::monitor, 7, done, true).failure);
  CHECK(effect_of(config_with(), Action::monitor, 7, done, true).activity == Activity::stopped);
  CHECK_FALSE(effect_of(config_with({{"maintenance-mode", "true"}}), Action::monitor, 7).failure);
  ClusterConfig config = config_with();
  config.primitives[0].meta["is-managed"] = "false";
  CHECK_FALSE(effect_of(config, Action::monitor, 7).failure);
  CHECK(effect_of(config, Action::monitor, 1).failure);
}

TEST_CASE("results: on-fail=ignore is shown and not counted, but not for everything", "[policy][S2]") {
  ClusterConfig config = config_with();
  Operation operation;
  operation.on_fail = OnFail::ignore;
  operation.interval = 10s;
  operation.action = "monitor";
  config.primitives[0].operations.push_back(operation);
  operation.interval = Duration{0};
  for (const auto* action : {"start", "stop", "monitor"}) {
    operation.action = action;
    config.primitives[0].operations.push_back(operation);
  }
  const FailureEffect ignored = effect_of(config, Action::monitor, 7);
  CHECK(ignored.failure);
  CHECK(ignored.counts == 0);
  CHECK(ignored.activity == Activity::running);
  CHECK_FALSE(ignored.needs_stop);
  CHECK(effect_of(config, Action::start, 1).activity == Activity::running);
  CHECK(effect_of(config, Action::monitor, 5).activity == Activity::running);
  // A missing agent cannot be ignored, nor a stop that failed, nor a probe that knows nothing.
  CHECK(effect_of(config, Action::monitor, 5, OpStatus::not_installed).activity == Activity::failed);
  CHECK(effect_of(config, Action::stop, 1).stop_failed);
  CHECK(effect_of(config, Action::stop, 1).on_fail == OnFail::block);
  CHECK(effect_of(config, Action::probe, 1).activity == Activity::failed);
}

TEST_CASE("apply: counts add up per operation, flags stay, a success does not lower them", "[policy]") {
  const ClusterConfig config = config_with();
  ResourceState state;
  const auto feed = [&](Action action, std::int32_t code, Duration interval) {
    OpOutcome outcome;
    outcome.exit_code = code;
    apply_effect(state, node_one, action, interval, outcome,
                 classify(config, config.primitives[0], action, interval, outcome));
  };
  feed(Action::probe, 7, 0s);
  CHECK(state.on[node_one].probed);
  CHECK_FALSE(state.last_node);
  feed(Action::start, 0, 0s);
  CHECK(state.last_node == node_one);
  feed(Action::monitor, 1, 10s);
  feed(Action::monitor, 7, 10s);
  feed(Action::monitor, 1, 20s);
  CHECK(state.on[node_one].failures.size() == 2);
  CHECK(state.on[node_one].fail_count() == 3);
  CHECK(state.on[node_one].needs_stop);
  feed(Action::stop, 0, 0s);
  CHECK_FALSE(state.on[node_one].needs_stop);
  CHECK(state.on[node_one].activity == Activity::stopped);
  CHECK(state.on[node_one].fail_count() == 3);
  CHECK(state.last_node == node_one);
  feed(Action::start, 5, 0s);
  CHECK(state.on[node_one].hard_ban);
  CHECK(state.on[node_one].fail_count() == inf);
  feed(Action::stop, 1, 0s);
  CHECK(state.on[node_one].stop_failed);
  feed(Action::stop, 0, 0s);
  CHECK(state.on[node_one].stop_failed);  // only evidence clears it, and that is not decided here
  CHECK(state.on[node_one].hard_ban);
}

TEST_CASE("apply: a monitor that succeeds does not call off a stop that was asked for", "[policy]") {
  const ClusterConfig config = config_with();
  ResourceState state;
  state.on[node_one].activity = Activity::running;
  state.on[node_one].needs_stop = true;
  apply_effect(state, node_one, Action::monitor, 10s, {}, effect_of(config, Action::monitor, 0));
  CHECK(state.on[node_one].needs_stop);
  state.on[node_one].activity = Activity::failed;
  apply_effect(state, node_one, Action::monitor, 10s, {}, effect_of(config, Action::monitor, 0));
  CHECK_FALSE(state.on[node_one].needs_stop);
}

TEST_CASE("apply: a stop that was wanted draws nothing back to its node", "[policy]") {
  ClusterConfig config = config_with();
  config.primitives[0].meta["target-role"] = "Stopped";
  ResourceState state;
  state.last_node = node_one;
  apply_effect(state, node_one, Action::stop, 0s, {}, effect_of(config, Action::stop, 0));
  CHECK_FALSE(state.last_node);
}

TEST_CASE("apply: stop_only marks the resource when the second copy is found", "[policy]") {
  ClusterConfig config = config_with();
  config.primitives[0].meta["multiple-active"] = "stop_only";
  ResourceState state;
  apply_effect(state, node_one, Action::probe, 0s, {}, effect_of(config, Action::probe, 0));
  CHECK_FALSE(state.fatal);
  apply_effect(state, NodeId{4}, Action::probe, 0s, {}, effect_of(config, Action::probe, 0));
  CHECK(state.fatal);
}

TEST_CASE("changed parameters: what runs is restarted, what failed with the old ones is forgotten", "[policy][S2]") {
  const ClusterConfig config = config_with();
  ResourceState state;
  const auto fail_with = [&](NodeId node, Action action, std::int32_t code) {
    OpOutcome outcome;
    outcome.exit_code = code;
    apply_effect(state, node, action, Duration{0}, outcome, effect_of(config, action, code));
  };
  SECTION("not configured: it may run again, everywhere") {
    fail_with(node_one, Action::start, 6);
    REQUIRE(state.fatal);
    forget_changed(state);
    CHECK_FALSE(state.fatal);
    CHECK(state.on[node_one].failures.empty());
    CHECK(state.on[node_one].needs_stop);  // possibly active: stopped before it is started with the new ones
  }
  SECTION("wrong arguments: it may run on that node again") {
    fail_with(node_one, Action::start, 2);
    REQUIRE(state.on[node_one].hard_ban);
    forget_changed(state);
    CHECK_FALSE(state.on[node_one].hard_ban);
  }
  SECTION("a failed stop is forgotten by no change, and its ban stays") {
    fail_with(node_one, Action::start, 2);
    fail_with(node_one, Action::stop, 2);
    forget_changed(state);
    CHECK(state.on[node_one].stop_failed);
    CHECK(state.on[node_one].hard_ban);
    REQUIRE(state.on[node_one].failures.size() == 1);
    CHECK(state.on[node_one].failures[0].action == Action::stop);
  }
  SECTION("two copies with multiple-active=stop_only: that was no matter of parameters") {
    state.fatal = true;
    forget_changed(state);
    CHECK(state.fatal);
  }
  SECTION("running and starting copies are restarted, what is down is not touched") {
    state.on[node_one].activity = Activity::running;
    state.on[NodeId{4}].pending = PendingOp{{1, 1, node_one}, Action::start, ""};
    state.on[NodeId{5}].pending = PendingOp{{1, 2, node_one}, Action::stop, ""};
    forget_changed(state);
    CHECK(state.on[node_one].needs_stop);
    CHECK(state.on[NodeId{4}].needs_stop);
    CHECK_FALSE(state.on[NodeId{5}].needs_stop);
  }
}

TEST_CASE("worst on-fail: the most severe of all failures", "[policy]") {
  ClusterConfig config = config_with();
  for (const auto& [interval, rule] : {std::pair{Duration{10s}, OnFail::standby}, {20s, OnFail::block}}) {
    Operation operation;
    operation.action = "monitor";
    operation.interval = interval;
    operation.on_fail = rule;
    config.primitives[0].operations.push_back(operation);
  }
  OpOutcome broken;
  broken.exit_code = 1;
  ResourceOnNode place;
  CHECK_FALSE(worst_on_fail(config, config.primitives[0], place));
  place.failures = {{Action::monitor, 20s, 1, broken}};
  CHECK(worst_on_fail(config, config.primitives[0], place) == OnFail::block);
  place.failures.push_back({Action::monitor, 10s, 1, broken});
  CHECK(worst_on_fail(config, config.primitives[0], place) == OnFail::standby);
}

TEST_CASE("expiry: after failure-timeout all together, with three exceptions", "[policy]") {
  ClusterConfig config = config_with();
  Primitive& primitive = config.primitives[0];
  OpOutcome broken;
  broken.exit_code = 1;
  ResourceOnNode place;
  place.failures = {{Action::monitor, 10s, 1, broken}};
  CHECK_FALSE(failure_expiry(config, primitive, place));
  primitive.meta["failure-timeout"] = "60";
  CHECK(failure_expiry(config, primitive, place) == Duration{60s});
  CHECK_FALSE(failure_expiry(config, primitive, {}));
  place.stop_failed = true;
  CHECK_FALSE(failure_expiry(config, primitive, place));
  place.stop_failed = false;
  place.failures[0].last.status = OpStatus::not_installed;
  CHECK_FALSE(failure_expiry(config, primitive, place));
  place.failures[0].last.status = OpStatus::done;
  Operation operation;
  operation.action = "monitor";
  operation.interval = 10s;
  operation.on_fail = OnFail::block;
  primitive.operations = {operation};
  CHECK_FALSE(failure_expiry(config, primitive, place));
}

TEST_CASE("misconfigured: a failed stop on one node also frees the node whose stop it blocks", "[policy]") {
  OpOutcome broken;
  broken.exit_code = 1;
  ResourceState resource;
  resource.unproven = true;
  for (const NodeId node : {node_one, NodeId{2}}) {
    resource.on[node].probed = true;
    resource.on[node].activity = Activity::failed;
    resource.on[node].may_run.emplace();
    resource.on[node].failures = {{Action::probe, 0s, 0, broken}};
  }
  const ResourceOnNode& waiting = resource.on[NodeId{2}];
  CHECK(prevents_deletion(resource, waiting));
  resource.on[node_one].stop_failed = true;
  CHECK_FALSE(prevents_deletion(resource, waiting));
  SECTION("new parameters are probed on both") {
    forget_changed(resource);
    CHECK_FALSE(waiting.probed);
  }
  SECTION("unless it has run") {
    resource.unproven = false;
    CHECK(prevents_deletion(resource, waiting));
  }
}

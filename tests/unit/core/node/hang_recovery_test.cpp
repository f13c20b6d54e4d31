// SPDX-License-Identifier: Apache-2.0
// The recovery of a hung server: when duet-execd may begin it, and that it has no node fenced.
#include "tests/unit/core/node/pair.hpp"
#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

namespace {

struct HangingPair : Serving {
  void hang() {
    node(active).hanging.insert("haproxy monitor");
    step(active, ExecReplied{ResourceHint{"haproxy", "it hangs"}});
    advance(1s);
    node(active).hanging.clear();
    REQUIRE(node(active).last_hanging);
    node(active).operations.clear();
    step(active, ExecReplied{RunEnded{
                     node(active).last_hanging->run, {.exit_code = 1, .reason = "it hangs", .of_hang = true}, {}}});
    advance(5s);
  }
  void set_meta(const Attributes& meta) { REQUIRE_FALSE(edit(n1, {UpdateResource{"haproxy", {}, meta, {}}}).error); }
  bool has_fenced() { return !node(n1).fence_calls.empty() || !node(n4).fence_calls.empty(); }
};

}  // namespace

TEST_CASE_METHOD(HangingPair, "hang recovery: on-fail=fence does not apply, also after the recovery", "[node]") {
  REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::operation_defaults, {{"on-fail", "fence"}}}}).error);
  const bool starts_again = GENERATE(true, false);
  if (!starts_again) node(active).next_exit["haproxy start"] = 1;
  hang();
  advance(30s);
  CHECK(node(active).operations.at(0) == "stop haproxy");
  CHECK(runs_on("haproxy") == (starts_again ? active : other));
  CHECK_FALSE(has_fenced());
}

TEST_CASE_METHOD(HangingPair, "hang recovery: a failed stop blocks, also that of another member in a move", "[node]") {
  const std::string id = GENERATE("haproxy", "VIP");
  set_meta({{"migration-threshold", "1"}, {"failure-timeout", "20s"}});
  node(active).always_exit[id + " stop"] = 1;
  hang();
  advance(1min);
  CHECK(state(n1).find(id, active)->stop_failed);
  CHECK_FALSE(has_fenced());
  node(active).always_exit.clear();
  REQUIRE_FALSE(act(n1, CleanupResource{}).error);
  advance(5s);
  CHECK(runs_on("haproxy"));
  CHECK_FALSE(has_fenced());
}

TEST_CASE_METHOD(HangingPair, "hang recovery: once the server runs again, a failed stop is fenced", "[node]") {
  const bool moves = GENERATE(false, true);
  if (moves) set_meta({{"migration-threshold", "1"}});
  hang();
  const NodeId now_on = moves ? other : active;
  REQUIRE(runs_on("haproxy") == now_on);
  node(now_on).next_exit["haproxy stop"] = 1;
  set_meta({{"target-role", "Stopped"}});
  advance(20s);
  CHECK(has_fenced());
}

TEST_CASE("hang recovery: duet-execd may begin it only for a managed server whose settings allow it", "[node]") {
  Rig rig;
  const auto [name, value] = GENERATE(table<std::string, std::string>(
      {{"priority", "1"}, {"restart-if-hung", "false"}, {"is-managed", "false"}, {"on-fail", "ignore"}}));
  rig.commit([&](ClusterConfig& edited) {
    edited.primitives.front().agent = {"systemd", "", "web"};
    (name == "on-fail" ? edited.operation_defaults : edited.resource_defaults)[name] = value;
  });
  rig.on(n1).activity = Activity::running;
  rig.resources.monitors.poll();
  CHECK(rig.executed<WatchResource>().at(0).check.contains(restart_if_hung_name) == (name == "priority"));
}

}  // namespace duet::test

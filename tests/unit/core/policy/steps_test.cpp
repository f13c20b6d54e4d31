// SPDX-License-Identifier: Apache-2.0
// Steps: shape and order of the list.
#include <algorithm>
#include <set>

#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

TEST_CASE("steps: probes, then stops from the end, then starts from the front", "[policy]") {
  const Scene scene{
      "primitive A\nprimitive B\nprimitive C\ngroup G A B\nnode server1 standby=on\non A server1 running\n"
      "on B server1 running\non C server1 unknown unprobed\n"};
  std::vector<std::string> list;
  for (const PlannedOp& op : scene.plan().operations)
    list.push_back(std::string{to_string(op.action)} + " " + op.resource);
  CHECK(list == std::vector<std::string>{"probe C", "stop B", "stop A", "start A", "start B", "start C"});
}

TEST_CASE("steps: ready exactly when nothing is waited for", "[policy]") {
  const Scene scene{"primitive A\nprimitive B\ngroup G A B\nprimitive C\non C server4 unknown unprobed\n"};
  for (const PlannedOp& op : scene.plan().operations) CHECK(op.ready == op.waits_for.empty());
}

TEST_CASE("steps: nothing for a place where an operation is under way", "[policy][S9]") {
  for (const auto* action : {"probe", "start", "stop"}) {
    const Scene scene{std::string{"primitive R\nnode server1 standby=on\non R server1 running unprobed pending="} +
                      action + "\n"};
    for (const PlannedOp& op : scene.plan().operations) CHECK(op.node != NodeId{1});
  }
}

TEST_CASE("steps: stops are not held back by a lost peer", "[policy]") {
  const Scene scene{"primitive R\nnode server1 standby=on\nstate server4 absent unclean\non R server1 running\n"};
  const Plan plan = scene.plan();
  REQUIRE(plan.operations.size() == 1);
  CHECK(plan.operations[0].action == Action::stop);
  CHECK(plan.operations[0].ready);
}

TEST_CASE("steps: an optional order does not wait behind what people hold up", "[policy]") {
  const auto c_starts = [](const std::string& text) {
    const Plan plan = Scene{"primitive A\nprimitive C\norder o1 A then C kind=Optional\n" + text}.plan();
    const auto step = std::ranges::find(plan.operations, "C", &PlannedOp::resource);
    REQUIRE(step != plan.operations.end());
    return step->ready;
  };
  const std::string restart = "order o2 A then B\non A server1 failed\non B server1 running\n";
  const std::string behind_a_stop =
      "primitive X target-role=Stopped\norder o2 X then B\norder o3 stop X then start A\n"
      "on X server1 running\non B server1 running\n";
  for (const std::string& scene : {restart, behind_a_stop}) {
    CHECK_FALSE(c_starts("primitive B\n" + scene));
    CHECK(c_starts("primitive B is-managed=false\n" + scene));
  }
  const std::string until_fenced =
      "primitive B\nprimitive F\norder o2 A then B\non A server1 failed\non B server4 running\n"
      "on F server4 failed stop-failed fail=stop:0s:1:1\n";
  CHECK_FALSE(c_starts(until_fenced));
}

TEST_CASE("steps: a stop waits for a prepared maintenance while a node joins, and says so", "[policy][S11]") {
  const auto waits = [](const std::string& peer) {
    PolicyCase input = Scene::parse("primitive R target-role=Stopped\non R server1 running\n" + peer);
    input.state.prepared.emplace().entry.config = input.config;
    input.state.prepared->entry.config.properties["maintenance-mode"] = "true";
    const Plan plan = make_plan({input.config, input.state, true, {}});
    REQUIRE(plan.operations.size() == 1);
    return plan.operations[0].waits_for;
  };
  CHECK(waits("").empty());
  const std::vector<Why> joining = waits("state server4 present\n");
  REQUIRE(joining.size() == 1);
  CHECK(joining[0].text == "a pending change puts it in maintenance and may take effect when server4 has joined");
}

// SPDX-License-Identifier: Apache-2.0
// check_plan() finds wrong plans, also just outside each of its exemptions, and finds none among the policy's.
#include "tests/plancheck/check_plan.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>

#include "core/model/config/group_order.hpp"
#include "core/policy/forecast.hpp"
#include "tests/unit/core/policy/helpers.hpp"
#include "tests/unit/core/policy/random_cluster.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// Plans for `common` + `planned_with`, checks the plan against `common` + `judged_with`, and returns the first fault.
std::string fault_of(const std::string& common, const std::string& planned_with, const std::string& judged_with) {
  const Scene truth{common + judged_with};
  const auto faults = plancheck::check_plan(truth.picture, Scene{common + planned_with}.plan());
  return faults.empty() ? "" : faults.front();
}

const std::string a_and_b = "primitive A\nprimitive B\n";
const std::string on_one_node = "on A server1 running\non B server1 running\n";
const std::string on_two_nodes = "on A server1 running\non B server4 running\n";
const std::string b_with_a = "colocation c B with A INFINITY\n";
const std::string b_avoids_a = "colocation c B with A -INFINITY\n";

}  // namespace

TEST_CASE("check_plan: a ban is found, unless the resource cannot be moved", "[policy][S14]") {
  const std::string runs = "primitive A\non A server1 running\n";
  const std::string ban = "location l A server1 -INFINITY\n";
  CHECK(fault_of(runs, "", ban) == "A is placed on server1 despite l");
  for (const char* other : {"node server1 standby=on", "property symmetric-cluster=false", "fatal A",
                            "on A server1 running hard-ban", "on A server1 running fail=start:0:INFINITY:1"}) {
    CAPTURE(other);
    CHECK(fault_of(runs, "", other).starts_with("A is placed on server1 despite"));
  }
  CHECK(fault_of(runs, "", ban + "node server1 maintenance=on").empty());
  CHECK_FALSE(fault_of(runs, "", ban + "node server4 maintenance=on").empty());
}

TEST_CASE("check_plan: a broken colocation, group or order is found", "[policy][S14]") {
  CHECK(fault_of(a_and_b + on_two_nodes, "", b_with_a) == "B is placed on server4 without A despite c");
  CHECK(fault_of(a_and_b + on_two_nodes, "", "group G A B") == "B is placed on server4 without A despite G");
  CHECK(fault_of(a_and_b + on_one_node, "", b_avoids_a) == "B is placed on server1 with A despite c");
  const std::string roles = a_and_b + "clone C A promotable=true\nnode server1 master-A=1\non B server4 running\n";
  CHECK(fault_of(roles, "", "colocation c B with C INFINITY").empty());
  CHECK(fault_of(roles, "", "colocation c B with C INFINITY with-role=Promoted") ==
        "B is placed on server4 without the promoted A despite c");
  const std::string alone = a_and_b + "fatal A\n";
  CHECK(fault_of(alone + "on B server1 running\n", "", "order o A then B") ==
        "B is placed on server1 without A despite o");
  CHECK(fault_of(alone + "on B server1 running\n", "", "order o A then B symmetrical=false").empty());
  CHECK_FALSE(fault_of(alone, "", "order o A then B symmetrical=false").empty());
}

TEST_CASE("check_plan: a follower may stay while its leader is out of reach or not there yet", "[policy][S14]") {
  const std::string lost = a_and_b + "on A server1 running\nstate server1 absent unclean\n";
  CHECK(fault_of(lost + "on B server4 running\n", "", b_with_a).empty());
  CHECK_FALSE(fault_of(lost, "", b_with_a).empty());
  const std::string moves = a_and_b + on_two_nodes + "location l A server4 INFINITY\n";
  CHECK(fault_of(moves, "", b_avoids_a).empty());
  CHECK_FALSE(fault_of(moves + "defaults allow-migrate=true\n", "", b_avoids_a).empty());
  const std::string gap = "primitive U is-managed=false\n" + a_and_b + "group G U A\nlocation l B server1 1\n";
  CHECK(fault_of(gap + "on A server1 running\n", "", "colocation c B with G INFINITY").empty());
  CHECK_FALSE(fault_of(gap + "on A server4 running\n", "", "colocation c B with G INFINITY").empty());
}

TEST_CASE("check_plan: a start away from the chosen node is found", "[policy][S14]") {
  const Scene scene{"primitive A\n"};
  Plan plan = scene.plan();
  plan.operations.at(0).node = NodeId{4};
  CHECK(plancheck::check_plan(scene.picture, plan).at(0) == "A is not placed on server4, but has a start there");
}

TEST_CASE("check_plan: an instance starts beside a lost node only as a restart of a plain clone", "[policy][S1c]") {
  const std::string lost = "state server4 absent unclean\non A server4 unknown may-run";
  const std::string web = "primitive A agent=systemd:haproxy\n";
  const std::string clone = "clone C A\n";
  const Scene allowed{web + clone + lost + " sibling-ran\n"};
  const Plan restart = allowed.plan();
  REQUIRE(restart.operations.at(0).ready);
  CHECK(plancheck::check_plan(allowed.picture, restart).empty());

  const std::string ran = lost + " sibling-ran\n";
  const std::string after_b = "on B server1 running\norder o B then C\n";
  const auto [text, fault] = GENERATE_COPY(table<std::string, std::string>({
      {web + clone + lost + "\n", "it did not run at the loss"},
      {"primitive A\n" + clone + ran, "its agent is unknown"},
      {"primitive A agent=ocf:heartbeat:nginx\nclone C A notify=true\n" + ran, "it gets notifications"},
      {"primitive A agent=ocf:pacemaker:controld\n" + clone + ran, "it is tied to storage or DLM"},
      {web + "primitive B agent=ocf:heartbeat:Filesystem\n" + clone + ran + after_b, "it is tied to storage or DLM"},
      {web + "primitive B\n" + clone + "clone D B promotable=true\n" + ran + "on B server1 running\norder o D then C\n",
       "it is tied to a role"},
      {web + clone + ran + "location l C server4 -INFINITY\n", "it is not allowed on both nodes"},
      {web + "primitive B\n" + clone + ran + "on B server1 running\ncolocation c C with B INFINITY\n",
       "it is not allowed on both nodes"},
  }));
  CAPTURE(text);
  const Scene scene{text};
  Plan plan = scene.plan();
  CHECK(plancheck::check_plan(scene.picture, plan).empty());
  plan.operations = restart.operations;
  CHECK_THAT(plancheck::check_plan(scene.picture, plan),
             Catch::VectorContains("A starts beside a lost node, but " + fault));
}

TEST_CASE("check_plan: a cycle of waits is found", "[policy][S14]") {
  const std::string order = a_and_b + "order o A then B\n";
  CHECK(fault_of(order, "", "").empty());
  CHECK(fault_of(order + "order refused B then A\n", "", "") ==
        "a cycle of waits: start A on server1, start B on server4, start A on server1");
}

TEST_CASE("check_plan: what could run but stays stopped is found", "[policy]") {
  CHECK(fault_of(a_and_b, "fatal B", "") == "could run: B on server1");
  CHECK(fault_of("primitive A\nclone C A\n", "node server4 standby=on", "") == "could run: A on server4");
  const std::string six = a_and_b + "primitive C\nprimitive D\nprimitive E\nprimitive F\n";
  CHECK_FALSE(fault_of(six, "fatal B", "").empty());
  CHECK(fault_of(six + "primitive G\n", "fatal B", "").empty());
  CHECK(fault_of(a_and_b + "primitive U is-managed=false\n", "fatal B", "").empty());
  const std::string one_node = a_and_b + "node server4 standby=on\n";
  CHECK(fault_of(one_node, "fatal B", "location l B server1 -1").empty());
  CHECK_FALSE(fault_of(one_node, "fatal B", "location l B server1 0").empty());
  CHECK(fault_of(one_node + b_avoids_a + "fatal A\non A server1 running\n", "fatal B", "").empty());
  CHECK_FALSE(fault_of(one_node + b_avoids_a + "fatal A\n", "fatal B", "").empty());
  CHECK(fault_of(a_and_b + b_with_a + "order o B then A\n", "fatal B", "").empty());
  CHECK_FALSE(fault_of(a_and_b + b_with_a + "order o A then B\n", "fatal B", "").empty());
}

TEST_CASE("check_plan: a leader that should make room is found", "[policy]") {
  const std::string together = a_and_b + b_with_a + "location l B server1 -INFINITY\non A server1 running\n";
  CHECK(fault_of(together, "fatal B", "") == "could run: B on server4; with A on server4");
  CHECK(fault_of(together + "defaults critical=false\n", "fatal B", "").empty());
  CHECK(fault_of(together + "primitive C\ncolocation d B with C INFINITY\n", "fatal B", "").empty());
  const std::string apart = a_and_b + b_avoids_a + "location l B server4 -INFINITY\n";
  CHECK(fault_of(apart, "fatal B", "") == "could run: B on server1; with A on server4");
  CHECK(fault_of(apart + "on A server1 running\n", "fatal B", "").empty());
}

TEST_CASE("check_plan: the plans of random clusters pass, and leave no operation waiting", "[policy][S14]") {
  const char* const asked = std::getenv("DUET_PLAN_CASES");
  const std::uint64_t cases = asked == nullptr ? 5000 : std::stoull(asked);
  const bool unordered = GENERATE(false, true);
  std::uint64_t valid = 0;
  std::vector<std::uint64_t> seeds{97391, 129020};  // rare clusters that have failed
  seeds.append_range(std::views::iota(std::uint64_t{1}, cases + 1));
  for (const std::uint64_t seed : seeds) {
    const RandomCluster cluster{seed};
    INFO("seed " << seed << "\n" << cluster.text());
    PolicyCase input = Scene::parse(cluster.text());
    if (std::ranges::any_of(validate(input.config), [](const auto& finding) { return finding.is_error(); })) continue;
    ++valid;
    CAPTURE(unordered);
    if (unordered && input.config.groups.empty()) continue;
    if (unordered) input.config.groups.front().meta[members_ordered_name] = "false";
    CHECK(plan_faults(input) == std::vector<std::string>{});
    if (cluster.has_trouble()) continue;
    const ClusterState end = forecast({input.config, input.state, true, {}}).end;
    CHECK(make_plan({input.config, end, true, {}, false}).operations.empty());
  }
  CHECK(valid > cases / 2);
}

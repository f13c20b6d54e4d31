// SPDX-License-Identifier: Apache-2.0
// What does not run takes down what depends on it, and nothing else.
#include "core/policy/dependence.hpp"

#include "core/policy/forecast.hpp"
#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

TEST_CASE("dependence: goes through orders and colocations to the end", "[policy][S14]") {
  const Scene scene{
      "primitive A target-role=Stopped\nprimitive B\nprimitive C\nprimitive D\nprimitive E\n"
      "order o1 A then B\ncolocation c1 C with B INFINITY\norder o2 C then D\n"};
  const Plan plan = scene.plan();
  for (const auto* id : {"A", "B", "C", "D"}) CHECK_FALSE(plan.placement.at(id).node);
  CHECK(plan.placement.at("E").node);
  CHECK(plan.placement.at("B").why.reason == Reason::order);
  CHECK(plan.placement.at("C").why.reason == Reason::colocation);
}

TEST_CASE("dependence: what comes after one that finds no node keeps nobody from a node", "[policy][L7]") {
  const std::string rest =
      "primitive A\nprimitive B\nprimitive C\nprimitive D\norder o1 A then B\ncolocation c1 C with B -INFINITY\n"
      "node server1 standby=on\non C server4 running\non D server4 running\n";
  for (const char* why_not : {"location l1 A server4 -50\n", "colocation c2 A with D -INFINITY\n"}) {
    CAPTURE(why_not);
    const Plan plan = Scene{rest + why_not}.plan();
    CHECK_FALSE(plan.placement.at("A").node);
    CHECK(plan.placement.at("B").why.reason == Reason::order);
    CHECK(plan.placement.at("C").node == NodeId{4});
    CHECK(plan.operations.empty());
  }
}

TEST_CASE("dependence: who is down only as long as he is reckoned with is not left out", "[policy][S14]") {
  // Without B, C would go to server1 and make room for A; then B could run, beside C.
  const Plan plan =
      Scene{
          "primitive A\nprimitive B\nprimitive C\norder o1 A then B\ncolocation c1 C with B -INFINITY\n"
          "colocation c2 A with C -INFINITY\nlocation l1 A server1 -INFINITY\n"
          "location l2 B server4 -INFINITY\nlocation l3 C server1 50\n"}
          .plan();
  CHECK_FALSE(plan.placement.at("B").node);
  CHECK(plan.placement.at("C").node == NodeId{4});
}

TEST_CASE("dependence: a leader does not go to and fro for one that is down whenever it comes", "[policy][L7]") {
  const auto input = Scene::parse(
      "primitive L\nprimitive A\nprimitive B\ncolocation c1 A with L -INFINITY\ncolocation c2 B with L INFINITY\n"
      "order o1 A then B\nlocation l1 A server1 -INFINITY\nlocation l2 B server1 -INFINITY\non A server4 running\n");
  CHECK(forecast({input.config, input.state, true, {}}).settled);
}

TEST_CASE("dependence: optional and serialize orders take nothing down", "[policy]") {
  const Scene scene{
      "primitive A target-role=Stopped\nprimitive B\nprimitive C\norder o1 A then B kind=Optional\n"
      "order o2 A then C kind=Serialize\n"};
  CHECK(scene.plan().placement.at("B").node);
  CHECK(scene.plan().placement.at("C").node);
}

TEST_CASE("dependence: behind what people have taken over, running things stay and stopped ones wait",
          "[policy][S11]") {
  const Scene scene{
      "primitive A is-managed=false\nprimitive B\nprimitive C\norder o1 A then B\norder o2 A then C\n"
      "on B server4 running\n"};
  CHECK(scene.plan().placement.at("B").node == NodeId{4});
  CHECK_FALSE(scene.plan().placement.at("C").node);
}

TEST_CASE("dependence: behind what has failed and is left so, running things stay and others do not start",
          "[policy][S14]") {
  const std::string rest =
      "primitive B\nprimitive C\nprimitive D\norder o1 A then B\norder o2 A then C\n"
      "colocation c1 D with C INFINITY\non B server4 running\n"
      "on A server1 failed needs-stop fail=monitor:10s:1:1\n";
  for (const char* left : {"primitive A op monitor interval=10s on-fail=block\n", "primitive A is-managed=false\n",
                           "primitive A\nnode server1 maintenance=on\n"}) {
    CAPTURE(left);
    const Plan plan = Scene{left + rest}.plan();
    CHECK(plan.placement.at("B").node == NodeId{4});
    CHECK_FALSE(plan.placement.at("C").node);
    CHECK_FALSE(plan.placement.at("D").node);
  }
}

// SPDX-License-Identifier: Apache-2.0
// Which moves wait for failback-delay.
#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

TEST_CASE("failback: only the return to a preferred node waits", "[policy]") {
  const std::string away = "primitive A failback-delay=30s\nlocation l A server1 1\non A server4 running\n";
  const auto waits = [&](const std::string& more) {
    return Scene{away + more}.plan().placement.at("A").node == NodeId{4};
  };
  CHECK(waits(""));
  CHECK(waits("primitive B\ngroup G B A\non B server4 running"));
  CHECK_FALSE(waits("node server4 standby=on"));
  CHECK_FALSE(waits("preferred A server1"));
  CHECK_FALSE(waits("location cli-prefer-A A server1 INFINITY"));
  CHECK_FALSE(waits("primitive B\non B server1 running\ncolocation c A with B 2"));
}

TEST_CASE("failback: a preferred node that is behind with a roll-out gets the service only in a failover", "[policy]") {
  const auto place = [](const std::string& more, const char* resource, Lag lag) {
    Scene scene{"primitive A\nprimitive B\nlocation l A server1 1\non A server4 running\n" + more};
    scene.input.state.nodes[NodeId{4}].fitness.readiness = Readiness{.rolled_out = {{resource, "site.pem", "", lag}}};
    return scene.plan().placement.at("A").node;
  };
  CHECK(place("", "A", Lag::pending) == NodeId{4});
  CHECK(place("group G A B\non B server4 running", "B", Lag::refused) == NodeId{4});
  CHECK(place("", "A", Lag::none) == NodeId{1});
  CHECK(place("", "B", Lag::pending) == NodeId{1});
  CHECK(place("node server4 standby=on", "A", Lag::pending) == NodeId{1});
}

TEST_CASE("failback: the delay of a member that cannot run holds no group back", "[policy]") {
  const Scene scene{
      "primitive A\nprimitive B failback-delay=30s\ngroup G A B\nlocation l A server1 1\non A server4 running\n"
      "location b1 B server1 -INFINITY\nlocation b4 B server4 -INFINITY"};
  CHECK(scene.plan().placement.at("A").node == NodeId{1});
}

TEST_CASE("failback: a resource waits for the delay of those that would return with it", "[policy]") {
  const std::string away = "primitive A failback-delay=30s\nprimitive B\non A server4 running\non B server4 running\n";
  const auto waits = [&](const std::string& more) {
    const Plan plan = Scene{away + more}.plan();
    CHECK((plan.placement.at("B").failback_delay == 30s) == (plan.placement.at("B").node == NodeId{4}));
    return plan.placement.at("A").node == NodeId{4} && plan.placement.at("B").node == NodeId{4};
  };
  const std::string tied = "colocation c A with B INFINITY\n";
  CHECK(waits(tied + "location l A server1 100"));
  CHECK(waits(tied + "location l B server1 100"));
  CHECK(
      waits("primitive C\non C server4 running\ncolocation c A with C INFINITY\ncolocation d C with B INFINITY\n"
            "location l B server1 100"));
  CHECK(waits("colocation c A with B 500000\nlocation l A server1 100"));
  CHECK_FALSE(waits("colocation c A with B 500\nlocation l B server1 100"));
  CHECK_FALSE(waits(tied + "location l A server1 100\npreferred A server1"));
  CHECK_FALSE(waits(tied + "location l B server1 100\nlocation cli-prefer-A A server1 INFINITY"));
}

}  // namespace duet::test

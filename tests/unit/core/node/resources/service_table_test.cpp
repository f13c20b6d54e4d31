// SPDX-License-Identifier: Apache-2.0
// What the clients of a service need.
#include "core/node/resources/service_table.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::node {

TEST_CASE("service table: an address needs the clone that it follows, unless that is disabled", "[node]") {
  ClusterConfig config;
  config.primitives = {test::primitive("ip"), test::primitive("web")};
  config.clones = {{"web-clone", "web", {}}};
  config.colocations = {{"with", "ip", "web-clone", Score::infinity()}};
  CHECK(service_table(config).at("ip").back().primitive.id == "web");
  CHECK(service_table(config).at("web-clone").size() == 1);
  config.colocations[0].score = Score{20};
  CHECK(service_table(config).at("ip").size() == 1);
  config.colocations[0].score = Score::infinity();
  config.clones[0].meta["target-role"] = "Stopped";
  CHECK(service_table(config).at("ip").size() == 1);
  CHECK_FALSE(service_table(config).contains("web-clone"));
}

TEST_CASE("service table: the target of an unfinished migration may serve", "[node]") {
  ClusterState state;
  ResourceOnNode& on = state.resources["vm"].on[test::n1];
  on.activity = Activity::stopped;
  const ServiceMember member{test::primitive("vm")};
  CHECK(member_state({}, state, member, test::n1, {}) == MemberState::down);
  on.transit = Transit::expected;
  CHECK(member_state({}, state, member, test::n1, {}) == MemberState::unsure);
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// Which listeners keep two services from one node.
#include "core/health/shared_ports.hpp"

#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "shared ports: overlapping addresses on one node have proven to work", "[health]") {
  auto& listeners = view.state.nodes[a].fitness.readiness.emplace(Readiness{1}).listeners;
  listeners = {{"mariadb", "0.0.0.0:3306"}, {"mariadb", "127.0.0.1:3306"}, {"db", "192.0.2.7:3306"}};
  CHECK(SharedPorts{view}.empty());
  listeners.back().text = "0.0.0.0:3306";
  CHECK(SharedPorts{view}.is_shared_now("db"));
  CHECK(found() == Found{"resource_uncovered mariadb@a", "resource_uncovered db@a"});
}

TEST_CASE_METHOD(ServedPair, "shared ports: each service is at risk on the node of the other", "[health]") {
  set("db", a, Activity::stopped);
  set("db", b, Activity::running);
  view.state.nodes[a].fitness.readiness = Readiness{1, {}, {{"mariadb", "*:3306"}}};
  view.state.nodes[b].fitness.readiness = Readiness{1, {}, {{"db", "[::1]:3306"}}};
  const SharedPorts ports{view};
  CHECK_FALSE(ports.is_shared_now("db"));
  CHECK(ports.obstacle(plan_of(view), "db", a) ==
        "db and mariadb cannot share a node: they listen on [::1]:3306 and *:3306");
  CHECK(ports.obstacle(plan_of(view), "db", b).empty());
  CHECK(found() == Found{"resource_uncovered mariadb@a", "resource_uncovered db@b"});
}

}  // namespace duet

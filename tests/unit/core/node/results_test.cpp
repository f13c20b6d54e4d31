// SPDX-License-Identifier: Apache-2.0
// Operation results that mean neither plain success nor plain failure.
#include <algorithm>

#include "core/policy/plan.hpp"
#include "pair.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::test;

namespace {

Primitive with_stopped_monitor() {
  Primitive twin = primitive("twin");
  twin.operations.push_back(twin.operations.front());
  twin.operations.back().interval = 3s;
  twin.operations.back().extra["role"] = "Stopped";
  return twin;
}

}  // namespace

TEST_CASE("results: a monitor that ends with 3 is a failure", "[node]") {
  Serving pair;
  pair.node(pair.active).next_exit["haproxy monitor"] = 3;
  pair.advance(11s);
  CHECK(std::ranges::count(pair.node(pair.active).operations, "stop haproxy") == 1);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("results: a monitor with role=Stopped finds a copy that was started by hand", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{with_stopped_monitor(), std::nullopt}}).error);
  pair.advance(20s);
  const NodeId idle = pair.runs_on("twin") == n1 ? n4 : n1;
  CHECK(pair.state(n1).find("twin", idle)->failures.empty());
  pair.node(idle).running["twin"] = true;
  pair.advance(4s);
  CHECK(pair.runs_on("twin"));  // fails if it runs on both
}

TEST_CASE("results: what a probe missed is looked for again when an earlier member has started", "[node]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit["db probe"] = 5;
  REQUIRE_FALSE(
      pair.edit(n1, {CreateResource{primitive("disk"), std::nullopt}, CreateResource{primitive("db"), std::nullopt},
                     GroupAdd{GroupPlace{"data", {}, {}}, {"disk", "db"}}})
          .error);
  pair.advance(1s);
  REQUIRE(pair.runs_on("disk"));
  CHECK(pair.runs_on("db") == pair.runs_on("disk"));
}

TEST_CASE("results: both nodes time a stop until its result arrives", "[node]") {
  Serving pair;
  pair.node(pair.active).hanging.insert("haproxy stop");
  pair.node(pair.active).next_exit["haproxy monitor"] = 1;
  pair.advance(11s);
  REQUIRE(pair.node(pair.active).last_hanging);
  for (const NodeId id : {n1, n4}) {
    const auto stops = pair.node(id).core->view(pair.now, {}).stops;
    REQUIRE(stops.size() == 1);
    CHECK(stops[0].resource == "haproxy");
    CHECK(stops[0].node == pair.active);
    CHECK(stops[0].timeout_ms == pair.node(pair.active).last_hanging->timeout / 1ms);
    CHECK(pair.node(id).core->view(pair.now + 2s, {}).stops.at(0).elapsed_ms == stops[0].elapsed_ms + 2000);
  }
  pair.node(pair.active).hanging.clear();
  pair.let_go(pair.active);
  pair.advance(1s);
  CHECK(pair.node(n1).core->view(pair.now, {}).stops.empty());
}

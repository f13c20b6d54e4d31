// SPDX-License-Identifier: Apache-2.0
// Anonymous clones, and location rules, on a pair of cores.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

struct WebClone : Fenced {
  explicit WebClone(const Attributes& meta = {}) {
    change({CreateResource{primitive("web"), std::nullopt}, CreateClone{{"web-clone", "web", meta}},
            CreateResource{primitive("ip"), std::nullopt},
            AddColocation{{"with", "ip", "web-clone", Score::infinity()}},
            AddOrder{{.id = "after", .first = "web-clone", .then = "ip"}}});
  }
  int instances() { return (node(n1).running["web"] ? 1 : 0) + (node(n4).running["web"] ? 1 : 0); }
};

}  // namespace

TEST_CASE("clones: an instance runs on each node, and standby moves only the address", "[node]") {
  WebClone pair;
  REQUIRE(pair.instances() == 2);
  const NodeId active = pair.runs_on("ip").value();
  const NodeId other = active == n1 ? n4 : n1;
  pair.forget_operations();
  pair.change({SetNodeAttributes{{active}, {{"standby", "on"}}}});
  CHECK(pair.changes_on(active) == Words{"stop ip", "stop web"});
  CHECK(pair.changes_on(other) == Words{"start ip"});
}

TEST_CASE("clones: the failure of one instance does not touch the other node", "[node]") {
  WebClone pair;
  const NodeId active = pair.runs_on("ip").value();
  const NodeId other = active == n1 ? n4 : n1;
  pair.forget_operations();
  pair.node(other).running["web"] = false;
  pair.advance(12s);
  CHECK(pair.changes_on(other) == Words{"stop web", "start web"});
  CHECK(pair.changes_on(active).empty());
}

TEST_CASE("clones: clone-max limits the instances, and a running one stays", "[node]") {
  WebClone pair{{{"clone-max", "1"}}};
  REQUIRE(pair.instances() == 1);
  pair.forget_operations();
  pair.change({UpdateResource{"web-clone", {}, {{"clone-max", "2"}}, {}}});
  CHECK(pair.instances() == 2);
  CHECK(pair.changes_on(n1).size() + pair.changes_on(n4).size() == 1);
}

TEST_CASE("clones: with a lower clone-max, the instance that the address runs with stays", "[node]") {
  WebClone pair;
  pair.act(n1, MoveResource{"ip", n4});
  REQUIRE(pair.runs_on("ip") == n4);
  pair.forget_operations();
  pair.change({UpdateResource{"web-clone", {}, {{"clone-max", "1"}}, {}}});
  CHECK(pair.changes_on(n1) == Words{"stop web"});
  CHECK(pair.changes_on(n4).empty());
}

TEST_CASE("clones: a clone that runs on both nodes cannot become an ordinary resource", "[node]") {
  WebClone pair;
  const AdminReply reply = pair.edit(n1, {RemoveClone{"web-clone"}});
  REQUIRE(reply.error);
  CHECK(reply.error->what == "'web' is running on both nodes");
}

TEST_CASE("clones: they are refused while the peer runs the first release", "[node]") {
  Pair pair;
  pair.stream_minor = 1;
  pair.meet();
  pair.tutorial();
  const AdminReply reply = pair.edit(n1, {CreateClone{{"hagroup-clone", "hagroup", {}}}});
  REQUIRE(reply.error);
  CHECK(reply.error->why == "it runs an older version of duet");
  CHECK(pair.act(n1, WriteAttribute{{AttributeKind::transient, n1, "a"}, "1"}).error);
}

TEST_CASE("rules: a resource follows a node attribute", "[node]") {
  Fenced pair;
  pair.change({CreateResource{primitive("ip"), std::nullopt},
               AddLocationRule{{"uplink", "ip", "pingd lt 1 or not_defined pingd", Score::minus_infinity()}}});
  CHECK_FALSE(pair.runs_on("ip"));
  pair.write(n4, "pingd", "1");
  CHECK(pair.runs_on("ip") == n4);
  pair.write(n1, "pingd", "1");
  pair.write(n4, "pingd", "0");
  CHECK(pair.runs_on("ip") == n1);
}

}  // namespace duet::test

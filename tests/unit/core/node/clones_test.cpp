// SPDX-License-Identifier: Apache-2.0
// Anonymous clones, and location rules, on a pair of cores.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

struct WebClone : Fenced {
  explicit WebClone(const Attributes& meta = {}, const std::string& agent = "Dummy") {
    Primitive web = primitive("web");
    web.agent.type = agent;
    change({CreateResource{web, std::nullopt}, CreateClone{{"web-clone", "web", meta}},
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

TEST_CASE("clones: an instance and its address restart beside an unfenced peer", "[node][S1c]") {
  const std::string agent = GENERATE("nginx", "Dummy");
  WebClone pair{{}, agent};
  const NodeId active = pair.runs_on("ip").value();
  const NodeId other = active == n1 ? n4 : n1;
  pair.fence_works = false;
  pair.lose(other);
  for (int crash = 0; crash < 2; ++crash) {
    pair.advance(10s);
    pair.forget_operations();
    pair.node(active).running["web"] = false;
    pair.advance(12s);
    REQUIRE(pair.node(active).running["web"] == (agent == "nginx"));
    if (agent == "nginx") CHECK(pair.changes_on(active) == Words{"stop ip", "stop web", "start web", "start ip"});
    // The next duetd knows it too.
    pair.replace(active, pair.node(active).core->handover());
    pair.alone(active);
  }
}

TEST_CASE("clones: an instance that was stopped at the loss waits for the fencing", "[node][S1c]") {
  WebClone pair{{}, "nginx"};
  pair.node(n1).always_exit["web start"] = 1;
  pair.node(n1).running["web"] = false;
  pair.advance(12s);
  pair.fence_works = false;
  pair.lose(n4);
  pair.node(n1).always_exit.clear();
  REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  pair.advance(10s);
  CHECK_FALSE(pair.node(n1).running["web"]);
  pair.fence_works = true;
  pair.advance(60s);
  CHECK(pair.node(n1).running["web"]);
}

TEST_CASE("clones: a survivor that cannot store its peer's join recovers a notified instance", "[node][L12]") {
  WebClone pair{{{"notify", "true"}}};
  pair.node(n1).disk_fails = true;
  pair.lose(n4);
  pair.advance(10s);
  pair.boot(n4, "again");
  pair.meet();
  pair.advance(5s);
  pair.node(n1).running["web"] = false;
  pair.advance(12s);
  REQUIRE(pair.state(n1).joined() == std::vector{n1});
  CHECK(pair.node(n1).running["web"]);
  CHECK(pair.runs_on("ip") == n1);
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

TEST_CASE("clones: a blocked instance does not drive away what it is colocated with", "[node]") {
  Fenced pair;
  Primitive web = primitive("web");
  web.operations.back().on_fail = OnFail::block;
  pair.change({CreateResource{primitive("disk"), std::nullopt}, CreateResource{web, std::nullopt},
               CreateClone{{"web-clone", "web", {}}}, AddColocation{{"with", "web-clone", "disk", Score::infinity()}}});
  const NodeId active = pair.runs_on("disk").value();
  pair.forget_operations();
  pair.node(active).next_exit["web monitor"] = 1;
  pair.advance(15s);
  REQUIRE_FALSE(pair.state(active).find("web", active)->failures.empty());
  CHECK(pair.changes_on(active).empty());
}

TEST_CASE("clones: with ordered, the second instance starts after the first", "[node]") {
  const bool ordered = GENERATE(false, true);
  Fenced pair;
  pair.node(n1).hanging.insert("web start");
  pair.change({CreateResource{primitive("web"), std::nullopt},
               CreateClone{{"web-clone", "web", {{"ordered", ordered ? "true" : "false"}}}}});
  CHECK(pair.node(n4).running["web"] == !ordered);
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  pair.advance(1s);
  CHECK(pair.node(n4).running["web"]);
}

TEST_CASE("clones: with interleave, an instance waits only for the other clone on its own node", "[node]") {
  const bool interleave = GENERATE(false, true);
  Fenced pair;
  pair.node(n1).hanging.insert("base start");
  pair.change({CreateResource{primitive("base"), std::nullopt}, CreateResource{primitive("web"), std::nullopt},
               CreateClone{{"base-clone", "base", {}}},
               CreateClone{{"web-clone", "web", {{"interleave", interleave ? "true" : "false"}}}},
               AddOrder{{.id = "after", .first = "base-clone", .then = "web-clone"}}});
  CHECK_FALSE(pair.node(n1).running["web"]);
  CHECK(pair.node(n4).running["web"] == interleave);
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  pair.advance(1s);
  CHECK((pair.node(n1).running["web"] && pair.node(n4).running["web"]));
}

TEST_CASE("clones: a cloned group keeps its order on each node, and recovers on that node alone", "[node]") {
  Fenced pair;
  pair.change({CreateResource{primitive("a"), GroupPlace{"g", {}, {}}},
               CreateResource{primitive("b"), GroupPlace{"g", {}, {}}}, CreateClone{{"g-clone", "g", {}}}});
  for (const NodeId node : {n1, n4}) CHECK(pair.changes_on(node) == Words{"start a", "start b"});
  pair.forget_operations();
  pair.node(n4).running["a"] = false;
  pair.advance(12s);
  CHECK(pair.changes_on(n4) == Words{"stop b", "stop a", "start a", "start b"});
  CHECK(pair.changes_on(n1).empty());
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

// SPDX-License-Identifier: Apache-2.0
// Promotion and demotion on a pair of cores.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

TEST_CASE("roles: nothing is promoted without a score, or below 0", "[node][RM4]") {
  Database pair;
  CHECK(pair.node(n1).running["db"]);
  CHECK(pair.node(n4).running["db"]);
  CHECK_FALSE(pair.promoted_on());
  pair.score(n1, "-1");
  CHECK_FALSE(pair.promoted_on());
  CHECK_FALSE(pair.runs_on("ip"));
  pair.score(n4, "0");
  CHECK(pair.promoted_on() == n4);
  CHECK(pair.runs_on("ip") == n4);
}

TEST_CASE("roles: a higher score moves the role, and the promote waits for the demote", "[node]") {
  Database pair;
  pair.serve();
  pair.node(n1).hanging.insert("db demote");
  pair.score(n4, "5000");
  pair.advance(2s);
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db"});
  CHECK(pair.changes_on(n4).empty());
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  CHECK(pair.changes_on(n4) == Words{"promote db", "start ip"});
}

TEST_CASE("roles: standby demotes before it stops", "[node]") {
  Database pair;
  pair.serve();
  pair.change({SetNodeAttributes{{n1}, {{"standby", "on"}}}});
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db", "stop db"});
  CHECK(pair.promoted_on() == n4);
}

TEST_CASE("roles: the unpromoted instance stops without waiting for what follows the promoted one", "[node]") {
  Database pair;
  pair.serve();
  pair.change({SetNodeAttributes{{n4}, {{"standby", "on"}}}});
  CHECK(pair.changes_on(n4) == Words{"stop db"});
  CHECK(pair.changes_on(n1).empty());
}

TEST_CASE("roles: after a failed demote only the stop frees the role", "[node]") {
  Database pair;
  pair.serve();
  pair.node(n1).next_exit["db demote"] = 1;
  pair.node(n1).hanging.insert("db stop");
  pair.score(n4, "5000");
  pair.advance(2s);
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db", "stop db"});
  CHECK(pair.changes_on(n4).empty());
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  pair.advance(2s);
  CHECK(pair.promoted_on() == n4);
}

TEST_CASE("roles: the survivor is promoted only after the fencing", "[node]") {
  Database pair;
  pair.serve();
  pair.fence_works = false;
  pair.lose(n1);
  pair.advance(30s);
  CHECK(pair.changes_on(n4).empty());
  pair.fence_works = true;
  pair.advance(90s);
  CHECK(pair.changes_on(n4) == Words{"promote db", "start ip"});
}

TEST_CASE("roles: a lost node must be fenced before a promotion even if its instance was stopped", "[node][RM6]") {
  Database pair;
  pair.change({AddLocation{{"ban", "db-clone", n4, Score::minus_infinity()}}});
  pair.forget_operations();
  pair.fence_works = false;
  pair.lose(n4);
  pair.score(n1, "1001");
  pair.advance(30s);
  CHECK(pair.changes_on(n1).empty());
  pair.fence_works = true;
  pair.advance(90s);
  CHECK(pair.promoted_on() == n1);
}

TEST_CASE("roles: the unpromoted instance can stop beside what depends on the promoted one", "[node]") {
  Database pair;
  pair.serve();
  pair.change({DeleteConstraints{{"with"}}, AddLocation{{"away", "ip", n1, Score::minus_infinity()}}});
  pair.forget_operations();
  pair.change({AddLocation{{"ban", "db-clone", n4, Score::minus_infinity()}}});
  CHECK(pair.changes_on(n4) == Words{"stop db"});
}

TEST_CASE("roles: what a clone is colocated with goes where an instance can run", "[node]") {
  Database pair;
  pair.change({CreateResource{primitive("disk"), std::nullopt}, AddLocation{{"likes", "disk", n4, Score{50}}},
               AddColocation{{"on-disk", "db-clone", "disk", Score::infinity()}},
               AddLocation{{"ban", "db-clone", n4, Score::minus_infinity()}}});
  CHECK(pair.runs_on("disk") == n1);
  CHECK(pair.runs_on("db") == n1);
}

TEST_CASE("roles: a score does not move what the instances start after", "[node]") {
  Database pair;
  pair.change({CreateResource{primitive("key"), std::nullopt}, AddLocation{{"likes", "key", n1, Score{50}}},
               AddOrder{{.id = "needs", .first = "key", .then = "db-clone"}}});
  REQUIRE(pair.runs_on("key") == n1);
  NodeId best = n4;
  NodeId promoted = n4;
  SECTION("it would rather be with the address") {
    pair.change({AddColocation{{"c", "key", "ip", Score{500}}}});
  }
  SECTION("the role must be with it") {
    pair.change({AddColocation{{"c", "db-clone", "key", Score::infinity(), ResourceRole::promoted}}});
    promoted = n1;
  }
  SECTION("it must not be with the address") {
    pair.change({AddColocation{{"c", "key", "ip", Score::minus_infinity()}}});
    best = n1;
  }
  pair.forget_operations();
  pair.score(best, "1000");
  pair.score(best == n1 ? n4 : n1, "10");
  pair.advance(1s);
  CHECK(pair.runs_on("key") == n1);
  CHECK(pair.promoted_on() == promoted);
  CHECK(pair.changes_on(promoted) == Words{"promote db", "start ip"});
  CHECK(pair.changes_on(promoted == n1 ? n4 : n1).empty());
}

TEST_CASE("roles: an administrator can move what the instances start after, and the role follows", "[node]") {
  Database pair;
  pair.change({CreateResource{primitive("key"), std::nullopt}, AddLocation{{"likes", "key", n1, Score{50}}},
               AddOrder{{.id = "needs", .first = "key", .then = "db-clone"}},
               AddColocation{{"c", "db-clone", "key", Score::infinity(), ResourceRole::promoted}}});
  pair.serve();
  pair.change({AddLocation{{"ban", "key", n1, Score::minus_infinity()}}});
  CHECK(pair.runs_on("key") == n4);
  CHECK(pair.promoted_on() == n4);
}

TEST_CASE("roles: a failed promoted instance is demoted, stopped, started and promoted", "[node]") {
  Database pair;
  pair.serve();
  pair.score(n4, std::nullopt);
  pair.node(n1).next_exit["db monitor"] = 9;
  pair.advance(15s);
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db", "stop db", "start db", "promote db", "start ip"});
}

TEST_CASE("roles: with on-fail=demote the instance keeps running", "[node]") {
  Database pair{{}, OnFail::demote};
  pair.serve();
  pair.node(n1).next_exit["db monitor"] = 9;
  pair.advance(15s);
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db", "promote db", "start ip"});
}

TEST_CASE("roles: a restarted duetd adopts the promoted instance", "[node]") {
  Database pair;
  pair.serve();
  pair.separate();
  pair.restart(n1);
  pair.restart(n4);
  pair.meet();
  pair.advance(15s);
  CHECK(pair.promoted_on() == n1);
  CHECK(pair.changes_on(n1).empty());
  CHECK(pair.changes_on(n4).empty());
}

TEST_CASE("roles: two promoted instances that probes find are both demoted", "[node]") {
  Database pair;
  pair.serve();
  pair.node(n4).promoted.insert("db");
  REQUIRE_FALSE(pair.act(n1, CleanupResource{"db", std::nullopt, true, false}).error);
  pair.advance(5s);
  CHECK(pair.promoted_on() == n1);
  CHECK(std::ranges::count(pair.changes_on(n1), "demote db") == 1);
  CHECK(pair.changes_on(n4) == Words{"demote db"});
}

TEST_CASE("roles: a crashed primary that returns does not demote its successor", "[node]") {
  Database pair;
  pair.serve();
  REQUIRE_FALSE(pair.act(n1, WriteAttribute{{AttributeKind::permanent, n1, "master-db"}, "1001"}).error);
  pair.lose(n1);
  pair.advance(30s);
  REQUIRE(pair.promoted_on() == n4);
  pair.score(n4, "1001");
  pair.forget_operations();
  pair.boot(n1, std::string(64, 'c'));
  pair.node(n1).always_exit["db probe"] = 9;
  pair.meet();
  pair.advance(5s);
  CHECK(pair.changes_on(n1) == Words{"demote db", "stop db", "start db"});
  CHECK(pair.changes_on(n4) == Words{});
}

TEST_CASE("roles: a ban of the role, the promotion lock and target-role keep the instance running", "[node]") {
  Database pair;
  pair.serve();
  std::optional<NodeId> expected = n4;
  SECTION("ban") {
    pair.change({AddLocation{{"ban", "db-clone", n1, Score::minus_infinity(), {}, ResourceRole::promoted}}});
  }
  SECTION("lock") {
    REQUIRE_FALSE(pair.act(n4, WriteAttribute{{AttributeKind::cluster, {}, "promote-only-db"}, "server4"}).error);
  }
  SECTION("target-role") {
    pair.change({UpdateResource{"db-clone", {}, {{"target-role", "Unpromoted"}}, {}}});
    expected.reset();
  }
  CHECK(pair.promoted_on() == expected);
  CHECK(pair.changes_on(n1) == Words{"stop ip", "demote db"});
}

TEST_CASE("roles: with a lower clone-max, the promoted instance stays", "[node]") {
  Database pair;
  pair.score(n4, "1");
  pair.score(n1, "1");
  pair.forget_operations();
  pair.change({UpdateResource{"db-clone", {}, {{"clone-max", "1"}}, {}}});
  CHECK(pair.changes_on(n1) == Words{"stop db"});
  CHECK(pair.changes_on(n4).empty());
}

TEST_CASE("roles: with promoted-max=2 both instances are promoted", "[node]") {
  Database pair{{{"promoted-max", "2"}}};
  pair.score(n1, "1");
  pair.score(n4, "1");
  CHECK(pair.node(n1).promoted.contains("db"));
  CHECK(pair.node(n4).promoted.contains("db"));
  CHECK(pair.runs_on("ip"));
  CHECK(pair.edit(n1, {UpdateResource{"db-clone", {}, {{"promoted-max", "1"}}, {}}}).error);
}

TEST_CASE("roles: no monitor counts a failure between a planned demote and the stop", "[node]") {
  const bool notified = GENERATE(true, false);
  Database pair{{{"notify", notified ? "true" : "false"}}};
  pair.change({CreateResource{primitive("reader"), std::nullopt}, AddLocation{{"here", "reader", n1, Score{50}}},
               AddOrder{{.id = "reads", .first = "db-clone", .then = "reader"}}});
  pair.serve();
  pair.node(n1).hanging.insert("reader stop");
  pair.change({SetNodeAttributes{{n1}, {{"standby", "on"}}}});
  REQUIRE_FALSE(pair.promoted_on());
  pair.node(n1).running["db"] = false;  // the demote has shut the server down
  pair.advance(15s);
  pair.node(n1).hanging.clear();
  pair.let_go(n1);
  pair.advance(1s);
  CHECK(pair.promoted_on() == n4);
  CHECK(pair.state(n1).find("db", n1)->failures.empty());
}

TEST_CASE("roles: the role does not return to a node that could not be promoted, unless it must", "[node]") {
  Database pair;
  pair.node(n1).always_exit["db promote"] = 1;
  pair.score(n1, "1001");
  pair.score(n4, "1000");
  pair.advance(120s);
  REQUIRE(pair.promoted_on() == n4);
  pair.node(n1).running["db"] = false;  // a failure as a replica does not bring the role back either
  pair.advance(30s);
  CHECK(std::ranges::count(pair.changes_on(n4), "demote db") == 0);
  pair.node(n1).always_exit.clear();
  SECTION("a cleanup") {
    REQUIRE_FALSE(pair.act(n1, CleanupResource{}).error);
  }
  SECTION("the other node leaves") {
    pair.change({SetNodeAttributes{{n4}, {{"standby", "on"}}}});
  }
  pair.advance(2s);
  CHECK(pair.promoted_on() == n1);
}

TEST_CASE("roles: a fenced primary that is back at once starts only after the survivor's promotion", "[node]") {
  const bool notified = GENERATE(true, false);
  Database pair{{{"notify", notified ? "true" : "false"}}};
  pair.serve();
  REQUIRE_FALSE(pair.act(n1, WriteAttribute{{AttributeKind::permanent, n1, "master-db"}, "1001"}).error);
  pair.node(n4).hanging.insert(notified ? "db notify" : "db promote");
  pair.lose(n1);
  pair.advance(8s);
  REQUIRE(pair.node(n4).last_hanging);
  pair.boot(n1, std::string(64, 'c'));
  const bool found_crashed = GENERATE(false, true);
  if (found_crashed) pair.node(n1).next_exit["db probe"] = 9;
  pair.meet();
  pair.advance(1s);
  pair.node(n4).hanging = {"db promote"};
  if (notified) pair.let_go(n4);
  pair.advance(1s);
  CHECK(pair.changes_on(n4) == Words{"promote db"});
  CHECK(pair.node(n1).running["db"] == found_crashed);
  pair.score(n4, "2000");
  pair.node(n4).hanging.clear();
  pair.let_go(n4);
  pair.advance(1s);
  CHECK(pair.promoted_on() == n4);
  CHECK(pair.node(n1).running["db"]);
}

TEST_CASE("roles: a demoted instance whose stop waits for an administrator is monitored", "[node]") {
  Database pair;
  pair.change({CreateResource{primitive("reader"), std::nullopt}, AddLocation{{"here", "reader", n1, Score{50}}},
               AddOrder{{.id = "reads", .first = "db-clone", .then = "reader"}}});
  pair.serve();
  pair.change(
      {UpdateResource{"reader", {}, {{"is-managed", "false"}}, {}}, SetNodeAttributes{{n1}, {{"standby", "on"}}}});
  REQUIRE(pair.changes_on(n1) == Words{"stop ip", "demote db"});
  CHECK(pair.node(n1).watched.contains("db"));
}

}  // namespace duet::test

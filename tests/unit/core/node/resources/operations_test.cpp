// SPDX-License-Identifier: Apache-2.0
// Orders and results: failures, expiry, failed stops, independence of resources.
#include "tests/catch.hpp"
#include "tests/unit/core/node/rig.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("operations: a start that hangs holds up no other resource", "[node][L9]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  for (const NodeId id : {n1, n4}) pair.node(id).hanging.insert("slow start");
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("slow"), std::nullopt}}).error);
  const NodeId where = *pair.runs_on("VIP");
  pair.node(where).running["haproxy"] = false;
  pair.step(where, ExecReplied{ResourceHint{"haproxy", "unit inactive"}});
  pair.run();
  CHECK(pair.runs_on("haproxy") == where);
}

TEST_CASE("operations: a stop that fails has the node fenced, and the group runs elsewhere at once", "[node][S2][L4]") {
  Serving pair;
  const auto [active, other] = std::pair{pair.active, pair.other};
  pair.node(active).next_exit["haproxy stop"] = 1;
  static_cast<void>(pair.edit(other, {SetNodeAttributes{{active}, {{"standby", "on"}}}}));
  pair.advance(3s);
  CHECK(std::count(pair.node(other).fence_calls.begin(), pair.node(other).fence_calls.end(),
                   active == n1 ? "off vm1" : "off vm4") >= 1);
  CHECK(pair.runs_on("VIP") == other);
  CHECK(pair.runs_on("haproxy") == other);
}

TEST_CASE("operations: a failed stop without fencing blocks, and cleanup alone does not unblock it", "[node][S2]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  static_cast<void>(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}}));
  const NodeId active = *pair.runs_on("VIP");
  pair.node(active).next_exit["haproxy stop"] = 1;
  static_cast<void>(pair.edit(n1, {SetNodeAttributes{{active}, {{"standby", "on"}}}}));
  pair.advance(60s);
  CHECK(pair.runs_on("haproxy") == active);
  CHECK(pair.runs_on("VIP") == active);
  CHECK(pair.state(n1).resources.at("haproxy").on.at(active).stop_failed);
  pair.node(active).next_exit["haproxy stop"] = 1;
  static_cast<void>(pair.act(n1, CleanupResource{ObjectId{"haproxy"}, std::nullopt, false, false}));
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == active);
  // With the cause mended, cleanup leads to another stop, and everything moves.
  static_cast<void>(pair.act(n1, CleanupResource{ObjectId{"haproxy"}, std::nullopt, false, false}));
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == (active == n1 ? n4 : n1));
}

TEST_CASE("operations: a cleanup after a failed stop has a probe look before the node is fenced", "[node][S2][S4]") {
  Serving pair;
  pair.fence_works = false;
  pair.node(pair.active).next_exit["haproxy stop"] = 1;
  REQUIRE_FALSE(pair.edit(pair.other, {SetNodeAttributes{{pair.active}, {{"standby", "on"}}}}).error);
  pair.advance(60s);
  REQUIRE(pair.runs_on("haproxy") == pair.active);
  pair.node(pair.active).running["haproxy"] = false;  // stopped by hand
  pair.fence_works = true;
  pair.node(pair.other).fence_calls.clear();
  REQUIRE_FALSE(pair.act(n1, CleanupResource{ObjectId{"haproxy"}, std::nullopt, false, false}).error);
  pair.advance(10s);
  CHECK(pair.runs_on("haproxy") == pair.other);
  CHECK(pair.runs_on("VIP") == pair.other);
  CHECK(pair.powered_off.empty());
}

TEST_CASE("operations: that its agent is missing does not prove that what ran there is stopped", "[node][S1]") {
  Serving pair;
  const auto maintenance = [&](const std::string& value) {
    return pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", value}}}});
  };
  REQUIRE_FALSE(maintenance("true").error);
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", "on"}}}}).error);
  for (const char* probe : {"VIP probe", "haproxy probe"}) pair.node(pair.active).next_exit[probe] = 5;
  REQUIRE_FALSE(maintenance("").error);
  pair.advance(15s);
  CHECK(pair.runs_on("VIP") == pair.other);  // and nowhere else
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("operations: of two copies neither is stopped because its agent is missing", "[node][S1]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"VIP", {}, {{"is-managed", "false"}}, {}}}).error);
  pair.node(pair.other).running["VIP"] = true;  // by hand
  const auto look = [&] {
    REQUIRE_FALSE(pair.act(n1, CleanupResource{ObjectId{"VIP"}, std::nullopt, true, false}).error);
    pair.advance(1s);
  };
  look();
  for (const NodeId id : {n1, n4}) {
    REQUIRE(pair.state(n1).resources.at("VIP").on.at(id).activity == Activity::running);
    pair.node(id).next_exit["VIP probe"] = 5;
  }
  look();
  for (const NodeId id : {n1, n4}) CHECK(pair.state(n1).resources.at("VIP").on.at(id).may_run);
}

TEST_CASE("operations: what is missing while a service is stopped does not ban it from there", "[node][L1]") {
  Serving pair;
  const auto role = [&](const std::string& value) {
    return pair.edit(n1, {UpdateResource{"VIP", {}, {{"target-role", value}}, {}}});
  };
  REQUIRE_FALSE(role("Stopped").error);  // say a disk with the software of what comes after it
  pair.advance(2s);
  REQUIRE_FALSE(pair.runs_on("haproxy"));
  pair.lose(pair.active, LeaveReason::process_down);
  pair.node(pair.active).next_exit["haproxy probe"] = 5;
  pair.restart(pair.active);
  pair.meet();
  pair.advance(5s);
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.other}, {{"standby", "on"}}}}).error);
  REQUIRE_FALSE(role("").error);
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("operations: what has no monitor is not watched: a hint would have nobody look", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId where = *pair.runs_on("VIP");
  REQUIRE(pair.node(where).watched.contains("VIP"));
  REQUIRE_FALSE(pair.edit(n1, {RemoveOperation{"VIP", "monitor", std::nullopt}}).error);
  pair.advance(1s);
  CHECK_FALSE(pair.node(where).watched.contains("VIP"));
  CHECK(pair.node(where).watched.contains("haproxy"));
}

TEST_CASE("operations: where the agent is missing nothing was started: the other node starts it", "[node][S2]") {
  Serving pair;
  Primitive web = primitive("web");
  web.meta["target-role"] = "Stopped";
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{web, std::nullopt}}).error);
  pair.advance(1s);
  for (const char* call : {"web start", "web probe"}) pair.node(pair.other).always_exit[call] = -1;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"web", {}, {{"target-role", ""}}, {}}}).error);
  pair.advance(1s);
  CHECK(pair.state(n1).resources.at("web").on.at(pair.other).hard_ban);
  CHECK(pair.runs_on("web") == pair.active);
}

TEST_CASE("operations: what died while nobody managed it is started elsewhere when somebody does", "[node][S2]") {
  Serving pair;
  const auto manage = [&](const std::string& value) {
    return pair.edit(n1, {UpdateResource{"haproxy", {}, {{"is-managed", value}}, {}}});
  };
  REQUIRE_FALSE(manage("false").error);
  pair.node(pair.active).running["haproxy"] = false;
  pair.advance(15s);
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", "on"}}}}).error);
  REQUIRE_FALSE(manage("").error);
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("operations: what people have started again while nobody managed it is seen", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"VIP", {}, {{"is-managed", "false"}}, {}}}).error);
  pair.node(pair.active).running["VIP"] = false;
  pair.advance(15s);
  pair.node(pair.active).running["VIP"] = true;
  pair.advance(15s);
  CHECK(pair.state(n1).resources.at("VIP").on.at(pair.active).activity == Activity::running);
  pair.node(pair.active).running["haproxy"] = false;  // comes after it
  pair.advance(15s);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("operations: what is missing while people have stopped a service is no failure of it", "[node]") {
  Serving pair;
  const auto managed = [&](const std::string& value) {
    return pair.edit(n1, {UpdateResource{"haproxy", {}, {{"is-managed", value}}, {}}});
  };
  REQUIRE_FALSE(managed("false").error);
  PairNode& node = pair.node(pair.active);
  node.running["haproxy"] = false;
  pair.advance(15s);
  node.next_exit["haproxy monitor"] = 5;  // the disk with its software is not mounted meanwhile
  pair.advance(15s);
  REQUIRE(node.next_exit.empty());
  node.running["haproxy"] = true;
  pair.advance(15s);
  node.operations.clear();
  REQUIRE_FALSE(managed("").error);
  pair.advance(5s);
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK(std::count(node.operations.begin(), node.operations.end(), "stop haproxy") == 0);
}

TEST_CASE("operations: what was moved by hand in maintenance is found where it is now", "[node][S11]") {
  Serving pair;
  const auto maintenance = [&](const std::string& value) {
    return pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", value}}}});
  };
  REQUIRE_FALSE(maintenance("true").error);
  for (const char* id : {"VIP", "haproxy"}) {
    pair.node(pair.active).running[id] = false;
    pair.node(pair.other).running[id] = true;
  }
  for (const NodeId id : {n1, n4}) pair.node(id).operations.clear();
  REQUIRE_FALSE(maintenance("").error);
  pair.advance(15s);
  CHECK(pair.runs_on("VIP") == pair.other);
  CHECK(pair.runs_on("haproxy") == pair.other);
  for (const NodeId id : {n1, n4}) {
    for (const std::string& operation : pair.node(id).operations) CHECK(operation.starts_with("probe "));
  }
}

TEST_CASE("operations: what was moved by hand from a lost node is found before that one starts it again",
          "[node][S1][S11]") {
  Serving pair;
  REQUIRE_FALSE(
      pair.edit(n1, {SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "100"}}}}).error);
  pair.fence_works = false;
  pair.lose(pair.active, LeaveReason::process_down);
  for (const char* id : {"VIP", "haproxy"}) {
    pair.node(pair.active).running[id] = false;
    pair.node(pair.other).running[id] = true;
  }
  pair.restart(pair.active);
  pair.meet();
  CHECK(pair.runs_on("VIP") == pair.other);
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("operations: what runs on a node that joins anew is not looked for on the other one", "[node][S10]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).operations.clear();
  pair.node(pair.other).next_exit["VIP probe"] = 1;  // would count as a second copy
  pair.lose(pair.active, LeaveReason::process_down);
  pair.restart(pair.active);
  pair.meet();
  CHECK(pair.node(pair.other).operations.empty());
  CHECK(pair.node(pair.active).operations == std::vector<std::string>{"probe VIP", "probe haproxy"});
}

TEST_CASE("operations: in maintenance the join of one node has no agent called on the other", "[node][S11]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}}).error);
  pair.node(pair.active).running["haproxy"] = false;
  pair.node(pair.other).operations.clear();
  pair.lose(pair.active, LeaveReason::process_down);
  pair.restart(pair.active);
  pair.meet();
  CHECK(pair.node(pair.other).operations.empty());
}

TEST_CASE("operations: what was moved by hand from a node in maintenance is found when the other one leaves",
          "[node][S1][S11]") {
  Serving pair;
  const auto maintenance = [&](const std::string& value) {
    REQUIRE_FALSE(pair.edit(pair.active, {SetNodeAttributes{{pair.active}, {{"maintenance", value}}}}).error);
  };
  maintenance("true");
  pair.node(pair.active).running["haproxy"] = false;
  pair.node(pair.other).running["haproxy"] = true;
  pair.step(pair.other, StopWanted{});
  pair.advance(2s);
  REQUIRE(pair.node(pair.other).stopped == "");
  pair.lose(pair.other, LeaveReason::leave);
  maintenance("");
  pair.advance(15s);
  CHECK(pair.runs_on("haproxy"));
}

TEST_CASE("operations: with the failures the ban from all nodes is forgotten", "[node]") {
  Serving pair;
  Primitive web = primitive("web");
  web.meta["failure-timeout"] = "30s";
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit["web start"] = 6;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{web, std::nullopt}}).error);
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit.clear();
  pair.advance(20s);
  CHECK_FALSE(pair.runs_on("web"));
  pair.advance(15s);
  CHECK(pair.runs_on("web"));
}

TEST_CASE("operations: the ban from all nodes ends with the node where it failed", "[node]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit["web start"] = 6;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("web"), std::nullopt}}).error);
  pair.advance(2s);
  REQUIRE_FALSE(pair.runs_on("web"));
  const NodeId tried = pair.node(n1).next_exit.contains("web start") ? n4 : n1;
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit.clear();
  pair.lose(tried);
  pair.node(tried).running.clear();
  pair.advance(20s);
  CHECK(pair.runs_on("web") == (tried == n1 ? n4 : n1));
}

TEST_CASE("operations: an ignored failure is shown while it lasts, and counts when on-fail asks for something",
          "[node]") {
  Serving pair;
  const auto on_fail = [&](OnFail rule) {
    Operation monitor{"monitor", 10s, {}, rule, true, {}, {}};
    return pair.edit(n1, {UpdateResource{"haproxy", {}, {{"failure-timeout", "30s"}}, {monitor}}});
  };
  REQUIRE_FALSE(on_fail(OnFail::ignore).error);
  pair.node(pair.active).running["haproxy"] = false;
  pair.advance(75s);
  CHECK_FALSE(pair.state(n1).resources.at("haproxy").on.at(pair.active).failures.empty());
  CHECK_FALSE(pair.runs_on("haproxy"));
  REQUIRE_FALSE(on_fail(OnFail::restart).error);
  pair.advance(15s);
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("operations: a shorter failure-timeout holds for what has failed already", "[node]") {
  Serving pair;
  const auto forget_after = [&](const std::string& time) {
    return pair.edit(n1, {UpdateResource{"VIP", {}, {{"failure-timeout", time}}, {}}});
  };
  const auto failures = [&] { return pair.state(n1).resources.at("VIP").on.at(pair.active).fail_count(); };
  REQUIRE_FALSE(forget_after("1h").error);
  pair.node(pair.active).running["VIP"] = false;
  pair.step(pair.active, ExecReplied{ResourceHint{"VIP", "address removed"}});
  pair.advance(10s);
  CHECK(failures() == 1);
  REQUIRE_FALSE(forget_after("30s").error);
  pair.advance(15s);
  CHECK(failures() == 1);
  pair.advance(10s);
  CHECK(failures() == 0);
}

TEST_CASE("operations: a failed probe, which is not counted, is kept for failure-timeout whatever the clock says",
          "[node][S13]") {
  Serving pair;
  Primitive web = primitive("web");
  web.meta["failure-timeout"] = "30s";
  pair.advance(60s);
  pair.node(n1).hanging.insert("web probe");
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{web, std::nullopt}}).error);
  RunEnded ended;
  ended.run = pair.node(n1).last_hanging.value().run;
  ended.outcome.exit_code = 4;
  ended.outcome.unix_ms = 0;
  pair.step(n1, ExecReplied{ended});
  const auto banned = [&] { return pair.state(n1).resources.at("web").on.at(n1).hard_ban; };
  pair.advance(20s);
  CHECK(banned());
  pair.advance(15s);
  CHECK_FALSE(banned());
}

TEST_CASE("operations: failures are forgotten together when failure-timeout has passed", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"VIP", {}, {{"failure-timeout", "30s"}}, {}}}).error);
  const NodeId where = *pair.runs_on("VIP");
  pair.node(where).running["VIP"] = false;
  pair.step(where, ExecReplied{ResourceHint{"VIP", "address removed"}});
  pair.advance(1s);
  CHECK(pair.state(n1).resources.at("VIP").on.at(where).fail_count() == 1);
  pair.advance(31s);
  CHECK(pair.state(n1).resources.at("VIP").on.at(where).fail_count() == 0);
  CHECK(pair.node(n1).core->state_digest() == pair.node(n4).core->state_digest());
}

TEST_CASE("operations: at migration-threshold the whole group moves", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"haproxy", {}, {{"migration-threshold", "2"}}, {}}}).error);
  const NodeId where = *pair.runs_on("VIP");
  for (int failure = 0; failure < 2; ++failure) {
    REQUIRE(pair.runs_on("haproxy") == where);
    pair.node(where).running["haproxy"] = false;
    pair.step(where, ExecReplied{ResourceHint{"haproxy", "unit failed"}});
    pair.advance(1s);
  }
  CHECK(pair.runs_on("VIP") == (where == n1 ? n4 : n1));
  CHECK(pair.runs_on("haproxy") == pair.runs_on("VIP"));
}

TEST_CASE("operations: changed parameters restart what runs, and what depends on it, in place", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId where = *pair.runs_on("VIP");
  pair.node(where).operations.clear();
  REQUIRE_FALSE(pair.edit(n4, {UpdateResource{"VIP", {{"ip", "10.0.0.9"}}, {}, {}}}).error);
  pair.advance(1s);
  CHECK(pair.runs_on("VIP") == where);
  CHECK(pair.node(where).started_with["VIP"] == Attributes{{"ip", "10.0.0.9"}});
  CHECK(pair.node(where).operations ==
        std::vector<std::string>{"stop haproxy", "stop VIP", "start VIP", "start haproxy"});
  // Options of the cluster for it are none of the agent's business.
  pair.node(where).operations.clear();
  REQUIRE_FALSE(pair.edit(n4, {UpdateResource{"VIP", {}, {{"migration-threshold", "3"}}, {}}}).error);
  pair.advance(30s);
  CHECK(pair.node(where).operations.empty());
}

TEST_CASE("operations: a change while the start runs restarts it afterwards", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  Primitive slow = primitive("slow");
  slow.operations.clear();
  for (const NodeId id : {n1, n4}) pair.node(id).hanging.insert("slow start");
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{slow, std::nullopt}}).error);
  const NodeId where = pair.node(n1).last_hanging ? n1 : n4;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"slow", {{"ip", "10.0.0.9"}}, {}, {}}}).error);
  for (const NodeId id : {n1, n4}) pair.node(id).hanging.clear();
  pair.let_go(where);
  pair.advance(1s);
  CHECK(pair.runs_on("slow") == where);
  CHECK(pair.node(where).started_with["slow"] == Attributes{{"ip", "10.0.0.9"}});
}

TEST_CASE("operations: what is found running with other parameters is restarted", "[node][S10]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  const NodeId where = *pair.runs_on("VIP");
  pair.node(where).started_with["VIP"] = {{"ip", "10.0.0.1"}};
  pair.lose(where, LeaveReason::process_down);
  pair.restart(where);
  pair.meet();
  pair.advance(5s);
  CHECK(pair.runs_on("VIP") == where);
  CHECK(pair.node(where).started_with["VIP"].empty());
}

TEST_CASE("operations: changed parameters lift the ban that the old ones led to", "[node]") {
  Pair pair;
  pair.meet();
  pair.tutorial();
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit["wrong start"] = 2;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("wrong"), std::nullopt}}).error);
  pair.advance(5s);
  CHECK_FALSE(pair.runs_on("wrong"));
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{"wrong", {{"ip", "10.0.0.9"}}, {}, {}}}).error);
  pair.advance(5s);
  CHECK(pair.runs_on("wrong"));
}

TEST_CASE("operations: a start whose result was lost is no failure: a probe tells", "[node][S1]") {
  const bool came_up = GENERATE(true, false);
  CAPTURE(came_up);
  Pair pair;
  pair.meet();
  pair.tutorial();
  pair.node(n1).hanging.insert("late start");
  pair.node(n4).hanging.insert("late start");
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("late"), std::nullopt}}).error);
  const NodeId where = pair.node(n1).last_hanging ? n1 : n4;
  pair.node(n1).hanging.clear();
  pair.node(n4).hanging.clear();
  pair.node(where).running["late"] = came_up;
  pair.node(where).operations.clear();
  OpOutcome lost;
  lost.status = OpStatus::cancelled;
  pair.step(where, ExecReplied{RunEnded{pair.node(where).last_hanging->run, lost, ""}});
  pair.advance(1s);
  CHECK(pair.runs_on("late") == where);
  const auto& done = pair.node(where).operations;
  REQUIRE_FALSE(done.empty());
  CHECK(done.front() == "probe late");
  CHECK(std::count(done.begin(), done.end(), "start late") == (came_up ? 0 : 1));
  CHECK(std::count(done.begin(), done.end(), "stop late") == 0);
  CHECK(pair.state(n1).resources.at("late").on.at(where).fail_count() == 0);
}

TEST_CASE("operations: a stop of the last duetd that was never done leaves the resource in the may-run set",
          "[node][S2]") {
  Serving pair;
  PairNode& node = pair.node(pair.active);
  node.hanging = {"haproxy stop", "haproxy probe"};
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", "on"}}}}).error);
  REQUIRE(node.last_hanging);
  const RunAgent stop = *node.last_hanging;
  pair.lose(pair.active, LeaveReason::process_down);
  const KeptRun kept{stop.run, stop.op, stop.resource, stop.action, Duration{0}, std::nullopt};
  pair.restart(pair.active, ExecWelcome{1, BootId{node.boot}, node.starts + 1, {kept}});
  pair.meet();
  const auto there = [&] { return pair.state(pair.other).resources.at("haproxy").on.at(pair.active); };
  REQUIRE(there().pending->id == stop.op);
  OpOutcome never;
  never.status = OpStatus::voided;
  pair.step(pair.active, ExecReplied{RunEnded{stop.run, never, {}}});
  pair.advance(1s);
  REQUIRE(there().pending->action == Action::probe);
  CHECK(there().may_run);
}

TEST_CASE("operations: a duet-execd that comes back is told at once what to watch", "[node]") {
  Serving pair;
  PairNode& node = pair.node(pair.active);
  const std::set<ObjectId> before = node.watched;
  REQUIRE(before == std::set<ObjectId>{"VIP", "haproxy"});
  pair.step(pair.active, ExecLost{});
  node.watched.clear();
  pair.step(pair.active, ExecConnected{ExecWelcome{1, BootId{node.boot}, node.starts, {}}});
  CHECK(node.watched == before);
}

TEST_CASE("operations: the first monitor comes its start-delay after the start", "[node]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).hanging.insert("slow monitor");
  Primitive slow = primitive("slow");
  slow.operations[0].start_delay = 30s;
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{slow, std::nullopt}}).error);
  const auto where = pair.runs_on("slow");
  REQUIRE(where);
  pair.advance(29s);
  CHECK_FALSE(pair.node(*where).last_hanging);
  pair.advance(2s);
  REQUIRE(pair.node(*where).last_hanging);
  CHECK(pair.node(*where).last_hanging->action == Action::monitor);
}

TEST_CASE("operations: what was changed and started by hand in maintenance is found", "[node][S1][S11]") {
  Serving pair;
  const auto maintenance = [&](const char* value) {
    REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", value}}}}).error);
  };
  maintenance("true");
  PairNode& node = pair.node(pair.active);
  node.hanging.insert("VIP probe");
  maintenance("false");
  node.hanging.clear();
  node.operations.clear();
  OpOutcome old_one_is_down;
  old_one_is_down.exit_code = 7;
  old_one_is_down.other_parameters = true;
  pair.step(pair.active, ExecReplied{RunEnded{node.last_hanging->run, old_one_is_down, {}}});
  pair.advance(1s);
  CHECK(node.operations == std::vector<std::string>{"probe VIP"});
}

TEST_CASE("operations: a probe that was begun in maintenance is not the one that follows it", "[node][S1][S11]") {
  Serving pair;
  const auto maintenance = [&](const char* value) {
    REQUIRE_FALSE(pair.edit(n1, {SetAttributes{AttributeScope::properties, {{"maintenance-mode", value}}}}).error);
  };
  maintenance("true");
  PairNode& other = pair.node(pair.other);
  other.hanging.insert("VIP probe");
  REQUIRE_FALSE(pair.act(n1, CleanupResource{std::nullopt, std::nullopt, true, false}).error);
  for (const char* id : {"VIP", "haproxy"}) std::swap(other.running[id], pair.node(pair.active).running[id]);
  maintenance("false");
  other.hanging.clear();
  other.next_exit["VIP probe"] = 7;
  pair.let_go(pair.other);
  CHECK(pair.runs_on("VIP"));  // on one
}

TEST_CASE("operations: an address follows the nearest neighbour whose same action is pending", "[node][S14]") {
  const auto [action, pending, expected] = GENERATE(table<Action, std::string, std::string>(
      {{Action::start, "ABD", "B"}, {Action::start, "A", "A"}, {Action::start, "D", ""}, {Action::stop, "ABD", "D"}}));
  Rig rig;
  rig.commit([](ClusterConfig& edited) {
    edited.properties["stonith-enabled"] = "false";  // so that no start waits for the unfencing
    edited.groups.push_back({"G", {"A", "B", "C", "D"}, {}});
    for (const ObjectId& id : edited.groups.back().members)
      edited.primitives.emplace_back(primitive(id)).agent = {"ocf", "duet", "IPaddr2"};
  });
  rig.prove_fresh();
  for (const char id : pending + 'C') rig.state.resources[ObjectId(1, id)].on[n1].pending = {{1, 1, n1}, action, ""};
  rig.resources.operations.run({{1, 2, n1}, "C", n1, action, {}, "", {}});
  const std::vector<ExecRequest> requests = rig.services.executor.advance(rig.now());
  REQUIRE(requests.size() == 1);
  CHECK(std::get<RunAgent>(requests.front()).meta.at("follows_address") == expected);
}

// SPDX-License-Identifier: Apache-2.0
// Clones, roles, rules and sets on the command line: what is stored, exported and shown.
#include <nlohmann/json.hpp>

#include "cli/change/waiting/wait.hpp"
#include "cli/commands/drills/drill_watch.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/node_attributes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

void commit(FakeDaemon& daemon, const std::string& line) {
  const Printed printed = duet(daemon, line);
  INFO(line << "\n" << printed.err);
  REQUIRE(printed.code == 0);
}

/// The tutorial's group follows the promoted instance of `db`, which runs on both nodes and is promoted on neither.
FakeDaemon with_database() {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* line :
       {"resource create db Dummy op monitor interval=11s role=Master --force",
        "resource master db-clone db notify=true --force", "constraint colocation add hagroup with master db-clone",
        "constraint order promote db-clone then start hagroup",
        "constraint location db-clone rule id=site role=master score=5 site eq a or not_defined site"}) {
    commit(daemon, line);
  }
  run_on(daemon.view, "db", server1);
  ResourceState& db = daemon.view.state.resources["db"];
  db.cloned = true;
  db.on[server4] = db.on[server1];
  return daemon;
}

void promote(FakeDaemon& daemon, NodeId node) {
  ResourceOnNode& place = daemon.view.state.resources["db"].on[node];
  place.promotion = Promotion::promoted;
  place.may_be_promoted = true;
  merge_attribute(daemon.view.state, {{AttributeKind::permanent, node, "master-db"}, "1001", {1, 1, node}});
}

}  // namespace

TEST_CASE("clones: the export fits its schema, and builds the same configuration", "[cli]") {
  FakeDaemon daemon = with_database();
  const std::string exported = duet(daemon, "config --output-format json").out;
  CHECK(schema_of(exported) == "duet.config/2");
  CHECK(against_schema(exported) == std::vector<std::string>{});
  FakeDaemon other;
  other.view = tutorial_view();
  const PlanFile file{exported};
  commit(other, "apply --force -f " + file.path());
  CHECK(other.view.effective == daemon.view.effective);
}

TEST_CASE("clones: a file of duet.config/2 opens", "[cli]") {
  const PlanFile file{R"({"schema": "duet.config/2",
    "resources": [{"id": "db", "agent": "ocf:heartbeat:Dummy"}],
    "clones": [{"id": "db-clone", "child": "db", "meta": {"promotable": "true"}}],
    "constraints": {"rule": [{"id": "r", "resource": "db-clone", "expression": "site eq a", "score": "5",
                              "score_attribute": "", "role": "Promoted"}]}})"};
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  commit(daemon, "apply --force -f " + file.path());
  CHECK(daemon.view.effective.clones == std::vector<Clone>{{"db-clone", "db", {{"promotable", "true"}}}});
  CHECK(daemon.view.effective.rules ==
        std::vector<LocationRule>{{"r", "db-clone", "site eq a", Score{5}, "", ResourceRole::promoted}});
}

TEST_CASE("clones: status, JSON and XML show the roles", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  CHECK_THAT(duet(daemon, "status").out, Contains("db-clone") && Contains("Promoted") && Contains("Unpromoted"));
  CHECK_THAT(duet(daemon, "status xml").out, Contains(R"(role="Promoted" active="true" orphaned="false")"));
  for (const char* words : {"status", "status db-clone", "constraint", "resource config"}) {
    CAPTURE(words);
    CHECK(against_schema(duet(daemon, std::string{words} + " --output-format json").out) == std::vector<std::string>{});
  }
  const auto status = nlohmann::json::parse(duet(daemon, "status --output-format json").out);
  CHECK(status["resources"].back()["promoted"] == nlohmann::json::array({"server1"}));
}

TEST_CASE("clones: why says that no agent has set a score", "[cli]") {
  FakeDaemon daemon = with_database();
  daemon.view.effective.rules.clear();
  daemon.view.committed.config.rules.clear();
  CHECK_THAT(duet(daemon, "why db-clone").out, Contains("its agent has set no promotion score on server4"));
}

TEST_CASE("clones: --wait does not give up while an instance is starting, and may still set a score", "[cli]") {
  FakeDaemon daemon = with_database();
  daemon.view.effective.rules.clear();
  for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
  Goal goal;
  goal.ids = {"VIP"};
  CHECK(standing(daemon.view, plan_of(daemon.view), goal).progress == Progress::unreachable);
  daemon.view.state.resources["db"].on[server1].pending = PendingOp{{1, 1, server1}, Action::start, ""};
  CHECK(standing(daemon.view, plan_of(daemon.view), goal).progress == Progress::working);
}

TEST_CASE("clones: a ban with --promoted is a ban of the role", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  commit(daemon, "resource ban db-clone --promoted --yes");
  const LocationConstraint& ban = daemon.view.effective.locations.back();
  CHECK(ban.node == server1);
  CHECK(ban.role == ResourceRole::promoted);
}

TEST_CASE("clones: a crash test counts the service as back at the promotion on the survivor", "[cli]") {
  FakeDaemon daemon = with_database();
  daemon.view.self = server4;
  const DrillMethod& method = *find_drill_method("poweroff");
  CHECK(DrillWatch{method, daemon.view, server1, ""}.end("", {}).stopped == std::vector<ObjectId>{"VIP", "haproxy"});
  promote(daemon, server1);
  for (const char* id : {"VIP", "haproxy"}) stop_everywhere(daemon.view, id);
  DrillWatch watch{method, daemon.view, server1, ""};
  const OutageRecord outage{
      .service = outermost(daemon.view.effective, "db"), .lasted_ms = 2000, .state = OutageRecord::State::served};
  watch.see(daemon.view, {{.unix_ms = 2000, .facts = EventFacts{.action = EventAction::move, .outage = outage}}});
  CHECK(watch.end("", {}).served_ms == 2000);
}

TEST_CASE("clones: they can be made in a file", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const PlanFile file{duet(daemon, "config --output-format json").out};
  commit(daemon, "-f " + file.path() + " resource create a Dummy");
  commit(daemon, "-f " + file.path() + " resource clone a");
  CHECK_THAT(file.text(), Contains("a-clone"));
}

TEST_CASE("sets: in a colocation set each member follows the one before it", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* id : {"a", "b", "c"}) commit(daemon, std::string{"resource create "} + id + " Dummy");
  commit(daemon, "constraint colocation set a b set c");
  std::vector<std::string> pairs;
  pairs.reserve(daemon.view.effective.colocations.size());
  for (const auto& item : daemon.view.effective.colocations) pairs.push_back(item.resource + " with " + item.with);
  CHECK(pairs == std::vector<std::string>{"b with a", "a with c"});
}

TEST_CASE("sets: an order set is stored as its pairs", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  for (const char* id : {"a", "b", "c"}) commit(daemon, std::string{"resource create "} + id + " Dummy");
  commit(daemon, "constraint order set a b sequential=false set c hagroup");
  std::vector<std::string> pairs;
  pairs.reserve(daemon.view.effective.orders.size());
  for (const OrderConstraint& order : daemon.view.effective.orders) pairs.push_back(order.first + ">" + order.then);
  CHECK(pairs == std::vector<std::string>{"a>c", "b>c", "c>hagroup"});
}

TEST_CASE("clones: a stopped instance is not explained by the reason for which the other one runs", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  commit(daemon, "constraint location add away db-clone server4 -INFINITY");
  daemon.view.state.resources["db"].on[server4] = daemon.view.state.resources["VIP"].on[server4];
  CHECK_THAT(stopped_reason(daemon.view, plan_of(daemon.view), "db"), Contains("server4") && !Contains("is cloned"));
}

TEST_CASE("clones: a queried CIB has the roles and the agents' values", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  CHECK_THAT(duet(daemon, "cluster cib-query //nodes//nvpair").out, Contains(R"(name="master-db" value="1001")"));
  CHECK_THAT(duet(daemon, "cluster cib-query //node_state").out, Catch::StartsWith("<xpath-query>"));
  CHECK(duet(daemon, "cluster cib-query //ticket").code == 105);
  CHECK(duet(daemon, "cluster cib-query //[").code == 64);
  const PlanFile file{duet(daemon, "cluster cib-query").out};
  CHECK(nlohmann::json::parse(duet(daemon, "simulate --output-format=json --cib " + file.path()).out)
            .at("actions")
            .empty());
}

TEST_CASE("clones: the status shows the sections and the node that were asked for", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  CHECK_THAT(duet(daemon, "status --include=attributes").out,
             Contains("master-db") && Contains("Online: [ server1 server4 ]"));
  CHECK_THAT(duet(daemon, "status xml --exclude=all --include=nodes").out,
             Contains("<nodes>") && !Contains("<resources"));
  CHECK_THAT(duet(daemon, "status --group-by-node").out, Contains("server4: online:\n    * Resources:\n      * db\t"));
  CHECK_THAT(duet(daemon, "status xml --node=server4").out, Contains(R"(id="db")") && !Contains("server1"));
  daemon.view.effective.nodes.back().attributes["#health-cpu"] = "yellow";
  CHECK_THAT(duet(daemon, "status xml").out, Contains(R"(health="yellow")"));
  CHECK(duet(daemon, "status --include=node").code == 64);
}

TEST_CASE("clones: what an agent sets only when it is needed is no warning before", "[cli]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  ClusterConfig& config = daemon.view.effective;
  config.rules.clear();
  CHECK_THAT(duet(daemon, "status").out, Contains("cannot be promoted on server4"));
  config.primitives.back().agent.type = "mariadb";
  CHECK_THAT(duet(daemon, "status").out, Contains("Health: OK"));
  config.rules = {{"with-marker", "haproxy", "opa-VIP ne 1", Score::minus_infinity(), ""}};
  config.nodes.front().attributes["opa-VIP"] = "1";
  CHECK_THAT(duet(daemon, "status").out, Contains("cannot run on server4"));
  config.primitives.front().agent = {"ocf", "pacemaker", "attribute"};
  CHECK_THAT(duet(daemon, "status").out, Contains("Health: OK"));
}

TEST_CASE("clones: in a history, a start ends the role that an earlier probe found", "[cli][cib]") {
  FakeDaemon daemon = with_database();
  promote(daemon, server1);
  std::string cib = duet(daemon, "cluster cib-query").out;
  cib.insert(cib.rfind("<lrm_rsc_op"), R"(<lrm_rsc_op operation="monitor" interval="0" call-id="0" rc-code="8"/>)");
  const PlanFile file{cib};
  CHECK(nlohmann::json::parse(duet(daemon, "simulate --output-format=json --cib " + file.path()).out)
            .at("actions")
            .empty());
}

TEST_CASE("properties: each can be set to its default", "[cli]") {
  FakeDaemon daemon = with_database();
  for (const PropertyInfo& property : known_properties())
    commit(daemon, "property set " + std::string{property.name} + "=" + std::string{property.default_value});
}

TEST_CASE("unclone: needs one instance to stop, but not the other to work", "[cli][clones]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  REQUIRE(duet(daemon, "resource clone hagroup --force").code == 0);
  auto& resources = daemon.view.state.resources;
  resources["VIP"].on[server4].activity = Activity::running;
  stop_everywhere(daemon.view, "haproxy");
  resources["haproxy"].fatal = true;
  SECTION("the second instance stops") {
    daemon.later = [](ClusterView& view) {
      if (!view.effective.clones.empty() && view.effective.clones.front().meta.contains("clone-max"))
        run_on(view, "VIP", server1);
    };
    CHECK(duet(daemon, "resource unclone hagroup").code == 0);
    CHECK(daemon.view.effective.clones.empty());
  }
  SECTION("the cluster may stop neither instance") {
    const std::string hindrance = GENERATE("resource unmanage hagroup", "property set maintenance-mode=true");
    REQUIRE(duet(daemon, hindrance).code == 0);
    const ClusterConfig before = daemon.view.effective;
    const Printed done = duet(daemon, "resource unclone hagroup --wait=5", {.clock_step = 1s});
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Catch::Contains("the second instance of resource 'VIP' would not stop"));
    CHECK(daemon.view.effective == before);
  }
  SECTION("the second instance keeps running") {
    const Printed done = duet(daemon, "resource unclone hagroup --wait=5", {.clock_step = 1s});
    CHECK(done.code != 0);
    CHECK_THAT(done.err, Catch::Contains("hagroup-clone is still a clone, now with clone-max=1"));
  }
}

TEST_CASE("the end of a clone: no refusal advises a step that takes the address down", "[cli][clones]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const ClusterConfig as_group = daemon.view.effective;
  for (const char* line :
       {"resource group remove hagroup haproxy", "resource clone haproxy",
        "constraint colocation add hagroup with haproxy-clone", "constraint order haproxy-clone then hagroup"}) {
    commit(daemon, line);
  }
  ResourceState& haproxy = daemon.view.state.resources["haproxy"];
  haproxy.cloned = true;
  haproxy.on[server4] = haproxy.on[server1];
  daemon.history.items = {{{1, 1}, "", "", "", 1000, as_group}, {{1, 2}, "", "", "", 2000, daemon.view.effective}};
  SECTION("the idle node is in maintenance") {
    commit(daemon, "node maintenance server4");
    const ClusterConfig before = daemon.view.effective;
    for (const char* line : {"resource unclone haproxy --wait=5", "rollback 1"})
      CHECK_THAT(duet(daemon, line, {.clock_step = 1s}).err, Contains("Fix:  duet node unmaintenance server4; then"));
    CHECK(daemon.view.effective == before);
    CHECK_THAT(duet(daemon, "why haproxy").out, Contains("to resolve: duet node unmaintenance server4"));
  }
  SECTION("the address is unmanaged, and has to stop first") {
    commit(daemon, "resource unmanage VIP");
    CHECK_THAT(duet(daemon, "resource delete haproxy-clone --yes").err, Contains("Fix:  duet resource manage VIP;"));
  }
  SECTION("the instance that stops does not move") {
    run_on(daemon.view, "VIP", server4);
    CHECK_THAT(duet(daemon, "resource unclone haproxy --dry-run").out,
               Contains("Stop haproxy server1") && !Contains("would move"));
  }
}

}  // namespace duet::cli::test

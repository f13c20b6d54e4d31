// SPDX-License-Identifier: Apache-2.0
// Live migration and reload on a pair of cores.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

/// `vm` runs on n1, and can migrate and reload.
struct Guest : Fenced {
  Guest() {
    Primitive vm = primitive("vm");
    vm.meta = {{"allow-migrate", "true"}, {"resource-stickiness", "100"}};
    vm.operations.emplace_back().action = "reload-agent";
    change({CreateResource{vm, std::nullopt}, AddLocation{{"home", "vm", n1, Score{50}}}});
    REQUIRE(runs_on("vm") == n1);
    forget_operations();
  }

  void move() {
    REQUIRE_FALSE(act(n1, MoveResource{"vm", n4}).error);
    advance(2s);
  }
  void standby(NodeId id, const std::string& value = "on") { change({SetNodeAttributes{{id}, {{"standby", value}}}}); }
  void go_on(NodeId id) {
    node(id).hanging.clear();
    let_go(id);
    advance(2s);
  }
  /// Creates `id`, which must start before `vm` or after it.
  void add_ordered(const std::string& id, bool first, std::vector<ConfigEdit> more = {},
                   OrderKind kind = OrderKind::mandatory) {
    const std::string unit = more.empty() ? id : id + "-clone";
    more.insert(more.begin(), CreateResource{primitive(id), std::nullopt});
    more.emplace_back(
        AddOrder{{.id = "order", .first = first ? unit : "vm", .then = first ? "vm" : unit, .kind = kind}});
    if (unit == id) more.emplace_back(AddLocation{{"there", id, n1, Score{10}}});
    change(std::move(more));
    forget_operations();
  }
};

}  // namespace

TEST_CASE("migration: send, take up, clean up; the source does not draw it back", "[node]") {
  Guest pair;
  pair.node(n4).hanging.insert("vm migrate_from");
  pair.move();
  CHECK(pair.changes_on(n1) == Words{"migrate_to vm"});
  CHECK(pair.node(n4).last_hanging->meta.at("migrate_source") == "server1");
  CHECK(pair.node(n4).last_hanging->meta.at("migrate_target") == "server4");
  pair.go_on(n4);
  CHECK(pair.changes_on(n1) == Words{"migrate_to vm", "stop vm"});
  CHECK(pair.runs_on("vm") == n4);
  CHECK_FALSE(pair.state(n1).find("vm", n1)->may_run);
}

TEST_CASE("migration: after a failure the source is stopped first, then the target, and then it starts", "[node]") {
  Guest pair;
  pair.node(n1).next_exit["vm migrate_to"] = GENERATE(1, 3);
  pair.node(n1).hanging.insert("vm stop");
  pair.move();
  CHECK(pair.changes_on(n4).empty());
  pair.go_on(n1);
  CHECK(pair.changes_on(n4) == Words{"stop vm", "start vm"});
  CHECK(pair.state(n1).find("vm", n1)->fail_count() == 1);
  CHECK_FALSE(pair.state(n1).find("vm", n1)->hard_ban);
}

TEST_CASE("migration: a probe of the target proves nothing while the source is sending", "[node]") {
  Guest pair;
  pair.node(n1).hanging.insert("vm migrate_to");
  pair.move();
  REQUIRE_FALSE(pair.act(n1, CleanupResource{"vm", std::nullopt, true, false}).error);
  pair.advance(1s);
  CHECK(pair.node(n4).operations == Words{"probe vm"});
  CHECK(pair.state(n1).find("vm", n4)->may_run);
  pair.go_on(n1);
  CHECK(pair.changes_on(n4) == Words{"migrate_from vm"});
}

TEST_CASE("migration: what has arrived is adopted when its source is lost", "[node]") {
  Guest pair;
  pair.node(n1).hanging.insert("vm migrate_to");
  pair.move();
  pair.node(n1).running["vm"] = false;
  pair.node(n4).running["vm"] = true;
  pair.node(n4).started_with["vm"] = {};
  pair.lose(n1);
  pair.advance(30s);
  CHECK(pair.node(n4).operations == Words{"probe vm"});
  CHECK(pair.state(n4).find("vm", n4)->activity == Activity::running);
}

TEST_CASE("migration: a resource that is disabled on its way is stopped where it arrives", "[node]") {
  Guest pair;
  pair.node(n1).hanging.insert("vm migrate_to");
  pair.move();
  pair.change({UpdateResource{"vm", {}, {{"target-role", "Stopped"}}, {}}});
  pair.go_on(n1);
  CHECK(pair.changes_on(n4) == Words{"stop vm"});
  CHECK_FALSE(pair.runs_on("vm"));
}

TEST_CASE("migration: it waits for an instance that is starting on the target", "[node]") {
  Guest pair;
  pair.standby(n4);
  pair.add_ordered("disk", true, {CreateClone{{"disk-clone", "disk", {{"notify", GENERATE("true", "false")}}}}});
  pair.change({AddLocation{{"better", "vm", n4, Score{500}}}});
  pair.node(n4).hanging.insert("disk start");
  pair.standby(n4, "");
  CHECK(pair.changes_on(n1).empty());
  pair.go_on(n4);
  CHECK(pair.changes_on(n1) == Words{"migrate_to vm", "stop vm"});
}

TEST_CASE("migration: a standby migrates it before the instance that it needs is stopped", "[node]") {
  Guest pair;
  pair.add_ordered("disk", true, {CreateClone{{"disk-clone", "disk", {{"notify", GENERATE("true", "false")}}}}});
  pair.standby(n1);
  CHECK(pair.changes_on(n1) == Words{"migrate_to vm", "stop vm", "stop disk"});
}

TEST_CASE("migration: not behind a resource that moves too, unless the order is optional", "[node]") {
  Guest pair;
  const OrderKind kind = GENERATE(OrderKind::mandatory, OrderKind::optional);
  pair.add_ordered("disk", true, {}, kind);
  pair.standby(n1);
  CHECK(pair.changes_on(n1).front() == (kind == OrderKind::mandatory ? "stop vm" : "migrate_to vm"));
  CHECK(pair.runs_on("vm") == n4);
}

TEST_CASE("migration: a resource that has failed is stopped and started", "[node]") {
  Guest pair;
  pair.change({UpdateResource{"vm", {}, {{"migration-threshold", "1"}}, {}}});
  pair.node(n1).next_exit["vm monitor"] = 1;
  pair.advance(15s);
  CHECK(pair.changes_on(n1) == Words{"stop vm"});
  CHECK(pair.changes_on(n4) == Words{"start vm"});
}

TEST_CASE("reload: it leaves the dependants alone, and becomes a restart if the agent refuses", "[node]") {
  Guest pair;
  pair.add_ordered("web", false);
  pair.change({UpdateResource{"vm", {{"fake", "1"}}, {}, {}}});
  pair.advance(15s);
  CHECK(pair.changes_on(n1) == Words{"reload vm"});
  pair.forget_operations();
  const std::int32_t code = GENERATE(3, 1);
  pair.node(n1).next_exit["vm reload"] = code;
  pair.change({UpdateResource{"vm", {{"fake", "2"}}, {}, {}}});
  pair.advance(15s);
  CHECK(pair.changes_on(n1) == Words{"reload vm", "stop web", "stop vm", "start vm", "start web"});
  CHECK(pair.state(n1).find("vm", n1)->fail_count() == (code == 3 ? 0 : 1));
}

TEST_CASE("reload: a change during a reload is reloaded too", "[node]") {
  Guest pair;
  pair.node(n1).hanging.insert("vm reload");
  pair.change({UpdateResource{"vm", {{"fake", "1"}}, {}, {}}});
  pair.change({UpdateResource{"vm", {{"fake", "2"}}, {}, {}}});
  pair.go_on(n1);
  CHECK(pair.node(n1).started_with["vm"].at("fake") == "2");
  CHECK(std::ranges::count(pair.changes_on(n1), "stop vm") == 0);
}

}  // namespace duet::test

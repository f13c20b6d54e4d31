// SPDX-License-Identifier: Apache-2.0
// Verdicts of trackers place a resource, and each node's states go to its notify scripts.
#include "core/base/text.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// hagroup prefers n1 by one point.
struct ScriptedPair : Pair {
  ScriptedPair() {
    meet();
    tutorial();
    change(SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "0"}}});
    change(AddLocation{LocationConstraint{"first", "hagroup", n1, Score{101}}});
    change(AddLocation{LocationConstraint{"second", "hagroup", n4, Score{100}}});
  }
  void change(const ConfigEdit& one) {
    REQUIRE_FALSE(edit(n1, {one}).error);
    advance(1s);
  }
  void set(const ObjectId& id, const std::string& name, const std::string& value) {
    change(UpdateResource{id, {}, {{name, value}}, {}});
  }
  void set_property(const std::string& name, const std::string& value) {
    change(SetAttributes{AttributeScope::properties, {{name, value}}});
  }
  /// For all trackers of the node.
  void report(NodeId id, const std::string& verdict) {
    ScriptReport all;
    for (const WantedTracker& one : node(id).tracked.trackers) all.attributes[one.attribute] = verdict;
    step(id, ExecReplied{all});
    advance(1s);
  }
  /// As duet-notify would make them.
  std::string calls(NodeId id) {
    std::vector<std::string> made;
    std::string last;
    for (const NotifyState& one : node(id).notified) {
      if (!one.state.empty() && std::exchange(last, one.state) != one.state && !one.any.empty()) made.push_back(last);
    }
    return join(made, " ");
  }
};

}  // namespace

TEST_CASE_METHOD(ScriptedPair, "trackers: a weight moves the group, in whatever order the verdicts come", "[node]") {
  set(GENERATE("hagroup", "haproxy"), "tracker-up", GENERATE("weight=2", "weight=-2"));
  const std::size_t operations = node(n1).operations.size();
  const std::string first = GENERATE("passes", "fails: why");
  const bool idle_first = GENERATE(false, true);
  report(idle_first ? n4 : n1, first);
  report(idle_first ? n1 : n4, first);
  CHECK(node(n1).operations.size() == operations);
  report(n1, "fails: why");
  report(n4, "passes");
  CHECK(runs_on("VIP") == n4);
  report(n1, "passes");
  CHECK(runs_on("VIP") == n1);
}

TEST_CASE_METHOD(ScriptedPair, "trackers: without a weight, a start needs a verdict, and one that fails bars",
                 "[node]") {
  set(GENERATE("hagroup", "haproxy"), "tracker-up", "weight=0");
  report(n1, "fails: why");
  CHECK_FALSE(runs_on("VIP"));
  report(n4, GENERATE("passes", "unknown; it cannot run: why"));
  CHECK(runs_on("haproxy") == n4);
  report(n4, "fails: why");
  CHECK_FALSE(runs_on("VIP"));
  set(node(n1).tracked.trackers.at(0).attribute.contains("hagroup") ? "hagroup" : "haproxy", "tracker-up", "");
  CHECK(runs_on("VIP") == n1);
  CHECK(node(n4).tracked.trackers.empty());
  for (const auto& [key, attribute] : state(n1).attributes) CHECK_FALSE(attribute.in_force);
}

TEST_CASE_METHOD(ScriptedPair, "trackers: a verdict outlasts duetd, and init-fail counts only after a boot", "[node]") {
  set("hagroup", "tracker-up", "weight=2 init-fail=true");
  CHECK(node(n1).tracked.trackers.at(0).verdict.empty());
  report(n4, "passes");
  report(n1, "passes");
  restart(n4);
  CHECK(node(n4).tracked.trackers.at(0).verdict == "passes");
  boot(n4, std::string(64, 'e'));
  CHECK(node(n4).tracked.trackers.at(0).verdict == "fails: it begins as failed");
}

TEST_CASE_METHOD(ScriptedPair, "trackers: they count while the peer is lost and unfenced", "[node]") {
  set("hagroup", "tracker-up", "weight=0");
  for (const NodeId id : {n1, n4}) report(id, "passes");
  fence_works = false;
  lose(n4);
  report(n1, "fails: why");
  CHECK_FALSE(runs_on("VIP"));
}

TEST_CASE_METHOD(ScriptedPair, "notify scripts: each change of state is one call, with the priority", "[node]") {
  set("hagroup", "tracker-up", "weight=0");
  set("hagroup", "tracker-more", "weight=7");
  set("hagroup", "notify-scripts", "any=tell fault=ill instance=VI_1");
  CHECK(calls(n4).empty());
  for (const NodeId id : {n1, n4}) report(id, "passes");
  CHECK(node(n4).notified.back().arguments == std::vector<std::string>{"INSTANCE", "VI_1", "BACKUP", "107"});
  report(n1, "fails: why");
  CHECK(node(n1).notified.back().script == "ill");
  report(n1, "passes");
  step(n1, StopWanted{});
  advance(2s);
  CHECK(calls(n1) == "MASTER FAULT BACKUP MASTER STOP");
  CHECK(calls(n4) == "BACKUP MASTER BACKUP MASTER");
}

TEST_CASE_METHOD(ScriptedPair, "notify scripts: maintenance delays a call, and run-notify-scripts drops it", "[node]") {
  const bool drops = GENERATE(false, true);
  set_property("maintenance-mode", "true");
  if (drops) set_property("run-notify-scripts", "false");
  set("hagroup", "notify-scripts", "any=tell");
  CHECK(calls(n1).empty());
  set_property("maintenance-mode", "false");
  set_property("run-notify-scripts", "true");
  CHECK(calls(n1) == (drops ? "" : "MASTER"));
  CHECK(node(n1).notified.back().arguments == std::vector<std::string>{"GROUP", "hagroup", "MASTER", "0"});
}

TEST_CASE_METHOD(ScriptedPair, "notify scripts: a cleanup forgets the failure, and repeats no call", "[node]") {
  set("hagroup", "notify-scripts", "any=tell");
  REQUIRE_FALSE(act(n4, CleanupResource{"VIP", {}, true}).error);
  advance(1s);
  CHECK(std::ranges::count(node(n1).notified, true, &NotifyState::forgets_failure) == 1);
  CHECK(calls(n1) == "MASTER");
}

}  // namespace duet::test

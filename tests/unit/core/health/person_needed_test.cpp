// SPDX-License-Identifier: Apache-2.0
// When the health calls for a person, and where it names a silent host.
#include "core/health/person_needed.hpp"

#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

namespace {

/// b ran db and is lost, and its fencing has failed.
struct UnfencedPair : ServedPair {
  UnfencedPair() {
    lose(b);
    set("db", a, Activity::stopped);
    set("db", b, Activity::running);
    view.fencing = {{b, CauseKind::lost, "retry", 1, "no login", 2000, true}};
  }
  void clone_db(const Attributes& meta) {
    view.effective.clones = {{"db-clone", "db", meta}};
    view.state.resources["db"].cloned = true;
  }
  [[nodiscard]] std::string call() const { return call_among(model().reasons).value_or(Finding{}).text; }
};

}  // namespace

TEST_CASE_METHOD(UnfencedPair, "person: a failed fencing for which a service waits is DOWN", "[health]") {
  CHECK(model().health == Health::down);
  CHECK(found() == Found{"fencing_needs_person @b", "resource_unknown db@b"});
  CHECK(headline_of(model().reasons.front()) ==
        "db waits for an administrator, because b is unreachable and could not be fenced (1 try, last: no login); "
        "make sure that b is off, and not just cut off; then: duet stonith confirm b");
  view.hosts = {{b, "power", "10.0.0.2", true}};
  CHECK(found() == Found{"fencing_needs_person @b", "resource_unknown db@b", "fence_host_silent 10.0.0.2@"});
  CHECK(call() ==
        "the host 10.0.0.2 of b does not answer; db waits for an administrator, because b could not be fenced");
}

TEST_CASE_METHOD(UnfencedPair, "person: the call names each service once, and counts many", "[health]") {
  for (const char* id : {"c", "d", "e", "f"}) {
    view.effective.primitives.push_back(view.effective.primitives.back());
    view.effective.primitives.back().id = id;
    set(id, a, Activity::stopped);
    set(id, b, Activity::running);
  }
  CHECK_THAT(call(), Catch::StartsWith("db, c, d and 2 more wait for"));
  view.effective.groups = {{"web", {"c", "d", "e", "f"}, {}}};
  CHECK_THAT(call(), Catch::StartsWith("db and web wait for"));
}

TEST_CASE_METHOD(UnfencedPair, "person: nobody is called while Duet can go on, or nothing waits", "[health]") {
  SECTION("the fencing is delayed, is held, or has another level to try") {
    view.fencing.front().has_failed = false;
  }
  SECTION("the lost node ran nothing") {
    set("db", a, Activity::running);
    set("db", b, Activity::stopped);
  }
  SECTION("the lost node is in maintenance") {
    view.effective.nodes[1].attributes["maintenance"] = "on";
  }
  SECTION("the cluster is in maintenance") {
    view.effective.properties["maintenance-mode"] = "true";
  }
  SECTION("the service is disabled") {
    view.effective.primitives[1].meta["target-role"] = "Stopped";
  }
  SECTION("another instance serves") {
    clone_db({});
    set("db", a, Activity::running);
  }
  SECTION("this node has no network") {
    view.warnings = {{.code = Code::node_cut_off, .node = "a"}};
    view.hosts = {{b, "power", "10.0.0.2", true}};
    CHECK_FALSE(std::ranges::contains(model().reasons, Code::fence_host_silent, &Finding::code));
  }
  CHECK(call().empty());
  CHECK(model().health != Health::down);
}

TEST_CASE_METHOD(ServedPair, "silent host: one that answers the other node is not blamed", "[health]") {
  view.hosts = {{a, "power", "10.0.0.2", true}, {b, "power", "10.0.0.2", false}};
  const bool is_healthy = view.state.devices["power"].seen[a].healthy = GENERATE(false, true);
  CHECK(std::ranges::contains(model().reasons, Code::fence_host_silent, &Finding::code) != is_healthy);
}

TEST_CASE_METHOD(UnfencedPair, "person: a node that has started alone calls after a failed fencing", "[health]") {
  view.fencing.clear();
  view.waiting_for_all = true;
  view.hosts = {{b, "power", "10.0.0.2", true}};
  CHECK(call().empty());
  CHECK_THAT(model().reasons.front().text, Catch::Contains("the host 10.0.0.2 of b does not answer"));
  FenceEvent& tried = view.state.fencing.emplace_back();
  tried.target = b;
  tried.outcome = FenceOutcome::failed;
  CHECK_THAT(call(), Catch::StartsWith("the host 10.0.0.2 of b does not answer; db waits"));
  view.waiting_for_all = false;  // as after `stonith cancel`
  CHECK(call().empty());
  view.fencing = {{b, CauseKind::startup, "startup-fence-wait", 0, {}, 9000}};
  CHECK_FALSE(call().empty());
}

TEST_CASE_METHOD(UnfencedPair, "person: a clone waits if the lost node may have the promoted role", "[health]") {
  clone_db({{"promotable", "true"}});
  for (Node& node : view.effective.nodes) node.attributes["master-db"] = "10";
  ResourceOnNode& here = set("db", a, Activity::running);
  CHECK_THAT(call(), Catch::StartsWith("db-clone waits for"));
  here.promotion = Promotion::promoted;
  CHECK(call().empty());
}

TEST_CASE_METHOD(ServedPair, "silent host: it leads the reasons that can follow from it", "[health]") {
  view.hosts = {{a, "power", "10.0.0.2", false}, {b, "power", "10.0.0.2", true}};
  view.effective.nodes[1].attributes["standby"] = "on";
  CHECK(model().reasons.front().text == "the host 10.0.0.2 of a and b does not answer");
  CHECK(model().health == Health::warning);
  set("db", a, Activity::failed);
  CHECK(model().reasons.front().code == Code::resource_failed);
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// May-run sets: what adds to them, which evidence removes what (S1, E1 - E7).
#include "core/replica/membership.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

constexpr NodeId n1{1};
constexpr NodeId n4{4};

struct Bench {
  ClusterConfig config;
  ClusterState state;

  Bench() {
    config.nodes = {{n1, "server1", {}}, {n4, "server4", {}}};
    Primitive vip;
    vip.id = "VIP";
    config.primitives = {vip};
    sync_with_config(state, config);
    for (const NodeId node : {n1, n4}) join(node, "boot" + std::to_string(node.get()));
  }
  void join(NodeId node, const std::string& boot) {
    static_cast<void>(begin_incarnation(state, node, Incarnation{BootId{boot}, 1}));
    apply_join_report(state, node, {});
    state.resources["VIP"].on[node].probed = true;
    REQUIRE(ready_to_join(state, node));
    state.nodes[node].in_ledger = true;
    complete_join(state, node);
  }
  [[nodiscard]] bool only_n1_may_run() { return !vip(n4).may_run.has_value(); }
  ResourceOnNode& vip(NodeId node) { return state.resources["VIP"].on[node]; }
};

}  // namespace

TEST_CASE("membership: a lost node may run everything, whatever was known", "[replica][S1]") {
  Bench bench;
  bench.vip(n4).activity = Activity::stopped;
  mark_lost(bench.state, n4, true, "gone");
  CHECK(bench.state.nodes[n4].unclean);
  REQUIRE(bench.vip(n4).may_run);
  CHECK(bench.vip(n4).may_run->boot == BootId{"boot4"});
  CHECK_FALSE(bench.only_n1_may_run());
  // No result of the epoch in which it was lost can clear it.
  CHECK(bench.vip(n4).may_run->since > OpId{bench.state.stream_epoch, 1000000, NodeId{9}});
}

TEST_CASE("membership: whose process leaves the group has its machine in corosync, heard before or not",
          "[replica][S4]") {
  Bench bench;
  bench.state.nodes[n4].in_corosync = false;  // seen by an earlier life of this duetd only
  mark_lost(bench.state, n4, false, "its duetd is gone");
  CHECK(bench.state.nodes[n4].in_corosync);  // so its loss is noticed
  CHECK_FALSE(bench.state.nodes[n4].unclean);
  mark_node_down(bench.state, n4);
  CHECK(bench.state.nodes[n4].unclean);
}

TEST_CASE("membership: what runs on the survivor, with no order open, the lost node cannot have", "[replica][S1]") {
  Bench bench;
  bench.vip(n1).activity = Activity::running;
  bench.vip(n1).may_run = MayRun{BootId{"boot1"}, {}};
  SECTION("running here: restarted here") {
    mark_lost(bench.state, n4, true, "gone");
    CHECK(bench.only_n1_may_run());
    CHECK(bench.vip(n4).activity == Activity::unknown);
    CHECK_FALSE(bench.vip(n4).probed);
  }
  SECTION("an order is open here: its result may have reached the lost node only") {
    bench.vip(n1).pending = PendingOp{{1, 1, n1}, Action::stop, ""};
    mark_lost(bench.state, n4, true, "gone");
    CHECK_FALSE(bench.only_n1_may_run());
  }
  SECTION("the lost node may have run it already") {
    bench.vip(n4).may_run = MayRun{BootId{"boot4"}, {}};
    mark_lost(bench.state, n4, true, "gone");
    CHECK_FALSE(bench.only_n1_may_run());
  }
  SECTION("this node has not joined: it does not know what was decided") {
    bench.state.nodes[n1].membership = Membership::present;
    mark_lost(bench.state, n4, true, "gone");
    CHECK_FALSE(bench.only_n1_may_run());
  }
  SECTION("both lost: nobody's word counts") {
    mark_lost(bench.state, n1, true, "gone");
    mark_lost(bench.state, n4, true, "gone");
    CHECK(bench.vip(n1).may_run);
    CHECK(bench.vip(n4).may_run);
  }
}

TEST_CASE("membership: a lost daemon is no lost machine: not unclean, still in every may-run set",
          "[replica][S1][M05]") {
  Bench bench;
  mark_lost(bench.state, n4, false, "process down");
  CHECK_FALSE(bench.state.nodes[n4].unclean);
  CHECK(bench.vip(n4).may_run);
  mark_node_down(bench.state, n4);
  CHECK(bench.state.nodes[n4].unclean);
}

TEST_CASE("membership: a boot with evidence cannot be lost once more", "[replica][S1]") {
  Bench bench;
  mark_lost(bench.state, n4, true, "gone");
  apply_evidence(bench.state, {EvidenceKind::fenced, n4, BootId{"boot4"}, "E3-1", "", {}});
  SECTION("a view that comes late") {
    mark_lost(bench.state, n4, true, "gone again");
  }
  SECTION("corosync tells of its machine after the evidence") {
    mark_node_down(bench.state, n4);
  }
  CHECK_FALSE(bench.vip(n4).may_run);
  CHECK_FALSE(bench.state.nodes[n4].unclean);
}

TEST_CASE("membership: of a boot that was never heard nobody knows whom to fence", "[replica][S4]") {
  ClusterState state;
  mark_lost(state, n4, true, "it was in the group for a moment");
  CHECK_FALSE(state.nodes[n4].unclean);
  mark_node_down(state, n4);
  CHECK_FALSE(state.nodes[n4].unclean);
}

TEST_CASE("membership: a node that is here is not down, whatever an old notice says", "[replica][S4]") {
  Bench bench;
  mark_node_down(bench.state, n4);
  CHECK_FALSE(bench.state.nodes[n4].unclean);
  CHECK(present_nodes(bench.state) == std::vector<NodeId>{n1, n4});
  mark_lost(bench.state, n4, false, "gone");
  CHECK(present_nodes(bench.state) == std::vector<NodeId>{n1});
}

TEST_CASE("membership: evidence counts for its boot only", "[replica][S8]") {
  Bench bench;
  mark_lost(bench.state, n4, true, "gone");
  apply_evidence(bench.state, {EvidenceKind::fenced, n4, BootId{"another"}, "E3-1", "", {}});
  CHECK(bench.vip(n4).may_run);
  apply_evidence(bench.state, {EvidenceKind::fenced, n4, BootId{"boot4"}, "E3-2", "", {}});
  CHECK_FALSE(bench.vip(n4).may_run);
  CHECK_FALSE(bench.state.nodes[n4].unclean);
  CHECK(bench.only_n1_may_run());
}

TEST_CASE("membership: a hello with a new boot is evidence against the old one, with the same boot it is none",
          "[replica][S1]") {
  Bench bench;
  mark_lost(bench.state, n4, true, "gone");
  SECTION("same boot, later daemon") {
    CHECK_FALSE(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
    CHECK(bench.vip(n4).may_run);
    CHECK_FALSE(bench.vip(n4).probed);
  }
  SECTION("new boot") {
    const auto ended = begin_incarnation(bench.state, n4, Incarnation{BootId{"next"}, 1});
    REQUIRE(ended);
    CHECK(*ended == BootId{"boot4"});
    CHECK_FALSE(bench.vip(n4).may_run);
    CHECK_FALSE(bench.vip(n4).probed);
  }
}

TEST_CASE("membership: a boot that never joined never ran anything", "[replica][S1]") {
  Bench bench;
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"next"}, 1}));
  mark_lost(bench.state, n4, true, "gone before it joined");
  CHECK_FALSE(bench.vip(n4).may_run);
  // Nothing waits for it, but it left without a word (S4a): it is fenced before it fences the node that serves.
  CHECK(bench.state.nodes[n4].unclean);
}

TEST_CASE("membership: after a clean leave nothing runs, after a mistaken confirmation everything may",
          "[replica][S1]") {
  Bench bench;
  const auto kind = GENERATE(EvidenceKind::clean_leave, EvidenceKind::administrator, EvidenceKind::fencing_disabled);
  CAPTURE(to_string(kind));
  mark_lost(bench.state, n4, true, "gone");
  apply_evidence(bench.state, {kind, n4, BootId{"boot4"}, "E", "", {}});
  CHECK_FALSE(bench.vip(n4).may_run);
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
  CHECK(bench.vip(n4).may_run.has_value() == (kind != EvidenceKind::clean_leave));
  CHECK_FALSE(bench.state.nodes[n4].evidence);
}

TEST_CASE("membership: what a boot left running when it left stays in its may-run set, through its return",
          "[replica][S1][S11]") {
  Bench bench;
  mark_lost(bench.state, n4, true, "gone");
  apply_evidence(bench.state, {EvidenceKind::clean_leave, n4, BootId{"boot4"}, "E5-1", "", {"VIP"}});
  CHECK(bench.vip(n4).may_run);
  CHECK_FALSE(bench.state.nodes[n4].unclean);
  CHECK_FALSE(may_run_anything(bench.state, n4, {"VIP"}));
  CHECK(may_run_anything(bench.state, n4));
  SECTION("the same boot is back") {
    CHECK_FALSE(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
    CHECK(bench.vip(n4).may_run);
  }
  SECTION("another boot ends it") {
    CHECK(begin_incarnation(bench.state, n4, Incarnation{BootId{"next"}, 1}) == BootId{"boot4"});
    CHECK_FALSE(bench.vip(n4).may_run);
  }
  SECTION("further evidence is about everything") {
    apply_evidence(bench.state, {EvidenceKind::fenced, n4, BootId{"boot4"}, "E3-1", "", {}});
    CHECK_FALSE(bench.vip(n4).may_run);
  }
}

TEST_CASE("membership: what failed on the joiner while it was away counts, beside what was known of it", "[replica]") {
  Bench bench;
  bench.vip(n4).failures = {{Action::monitor, std::chrono::seconds{10}, 1, {}}, {Action::start, Duration{0}, 1, {}}};
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 1}));
  JoinReport report;
  report.failures = {{"VIP", {{Action::monitor, std::chrono::seconds{10}, 3, {}}}, true}, {"unknown", {}, true}};
  apply_join_report(bench.state, n4, report);
  CHECK(bench.vip(n4).fail_count() == 4);
  CHECK(bench.vip(n4).hard_ban);
  CHECK(bench.vip(n1).failures.empty());
}

TEST_CASE("membership: withdrawn evidence puts the boot back into every may-run set", "[replica][S6]") {
  Bench bench;
  mark_lost(bench.state, n4, true, "gone");
  apply_evidence(bench.state, {EvidenceKind::fenced, n4, BootId{"boot4"}, "E3-1", "", {}});
  withdraw_evidence(bench.state, n4);
  CHECK(bench.vip(n4).may_run);
}

TEST_CASE("membership: the report of a joiner brings its failed stops and what it had begun", "[replica][S2]") {
  Bench bench;
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
  JoinReport report;
  report.stop_failed = {"VIP"};
  report.operations = {{"VIP", OpId{9, 1, n1}, Action::start, true, std::nullopt},
                       {"unknown", {}, Action::stop, true, {}}};
  apply_join_report(bench.state, n4, report);
  CHECK(bench.vip(n4).stop_failed);
  REQUIRE(bench.vip(n4).pending);
  CHECK(bench.vip(n4).pending->id == OpId{9, 1, n1});
  CHECK(may_run_anything(bench.state, n4));
}

TEST_CASE("membership: an operation of the report that has ended, never began or only looks is not waited for",
          "[replica][S9]") {
  Bench bench;
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
  JoinReport report;
  SECTION("ended") {
    report.operations = {{"VIP", OpId{9, 1, n1}, Action::start, true, OpOutcome{}}};
  }
  SECTION("void") {
    report.operations = {{"VIP", OpId{9, 1, n1}, Action::start, false, std::nullopt}};
  }
  SECTION("a probe, which may have looked long ago") {
    report.operations = {{"VIP", OpId{9, 1, n1}, Action::probe, true, std::nullopt}};
  }
  apply_join_report(bench.state, n4, report);
  CHECK_FALSE(bench.vip(n4).pending);
  CHECK(bench.vip(n4).highest_op == OpId{9, 1, n1});  // but no older result counts any more
}

TEST_CASE("membership: a failed stop that is reported puts the node into the may-run set", "[replica][S2]") {
  Bench bench;
  REQUIRE_FALSE(bench.vip(n4).may_run);
  JoinReport report;
  report.stop_failed = {"deleted meanwhile", "VIP"};
  apply_join_report(bench.state, n4, report);
  REQUIRE(bench.vip(n4).may_run);
  CHECK(bench.vip(n4).may_run->boot == BootId{"boot4"});
  CHECK_FALSE(bench.state.resources.contains("deleted meanwhile"));
}

TEST_CASE("membership: nobody joins before his whole report is in", "[replica][S10]") {
  Bench bench;
  CHECK_FALSE(ready_to_join(bench.state, NodeId{7}));
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
  bench.vip(n4).probed = true;
  CHECK_FALSE(ready_to_join(bench.state, n4));
  JoinReport part;
  part.more = true;
  apply_join_report(bench.state, n4, part);
  CHECK_FALSE(ready_to_join(bench.state, n4));
  apply_join_report(bench.state, n4, {});
  CHECK(ready_to_join(bench.state, n4));
}

TEST_CASE("membership: the member that joined first gives the orders", "[replica]") {
  Bench bench;
  CHECK(acting_coordinator(bench.state) == n1);
  mark_lost(bench.state, n1, true, "gone");
  CHECK(acting_coordinator(bench.state) == n4);
  mark_lost(bench.state, n4, true, "gone");
  CHECK_FALSE(acting_coordinator(bench.state));
}

TEST_CASE("membership: a deleted resource leaves the state, a new one is unknown everywhere", "[replica][S10]") {
  Bench bench;
  bench.config.primitives[0].id = "haproxy";
  sync_with_config(bench.state, bench.config);
  CHECK_FALSE(bench.state.resources.contains("VIP"));
  CHECK(bench.state.resources.at("haproxy").on.at(n1).activity == Activity::unknown);
  CHECK_FALSE(bench.state.resources.at("haproxy").on.at(n1).probed);
}

TEST_CASE("membership: a slow operation that goes on does not hold up the join, a probe does", "[replica][L6]") {
  Bench bench;
  static_cast<void>(begin_incarnation(bench.state, n4, Incarnation{BootId{"boot4"}, 2}));
  bench.state.nodes[n4].reported = true;
  for (auto& [id, resource] : bench.state.resources) resource.on[n4].probed = id != "VIP";
  CHECK_FALSE(ready_to_join(bench.state, n4));
  bench.vip(n4).pending = PendingOp{{1, 1, n1}, Action::probe, ""};
  CHECK_FALSE(ready_to_join(bench.state, n4));
  bench.vip(n4).pending = PendingOp{{1, 1, n1}, Action::start, ""};
  CHECK(ready_to_join(bench.state, n4));
}

TEST_CASE("membership: who leaves looks for what the other has in maintenance, unless it is stopped here anyway",
          "[replica][S11]") {
  Bench bench;
  bench.config.nodes[1].attributes["maintenance"] = "on";
  const bool may_run = GENERATE(false, true);
  if (may_run) bench.vip(n1).may_run = MayRun{BootId{"boot1"}, {1, 1, n1}};
  look_before_leaving(bench.state, bench.config, n1);
  CHECK(bench.vip(n1).probed == may_run);
}

TEST_CASE("membership: what was under maintenance is probed when that ends", "[replica][S11]") {
  Bench bench;
  const ClusterConfig free = bench.config;
  ClusterConfig resting = free;
  const auto probed = [&] { return std::pair{bench.vip(n1).probed, bench.vip(n4).probed}; };
  const auto ends = [&] { look_after_maintenance(bench.state, resting, free); };
  bench.vip(n1).probed = bench.vip(n4).probed = true;
  SECTION("of the cluster") {
    resting.properties["maintenance-mode"] = "true";
    look_after_maintenance(bench.state, free, resting);
    CHECK(probed() == std::pair{true, true});
    ends();
    CHECK(probed() == std::pair{false, false});
  }
  SECTION("of a node") {
    resting.nodes[1].attributes["maintenance"] = "on";
    ends();
    CHECK(probed() == std::pair{false, false});
  }
  SECTION("of a resource") {
    resting.primitives[0].meta["maintenance"] = "true";
    ends();
    CHECK(probed() == std::pair{false, false});
  }
  SECTION("of what was not managed") {
    resting.primitives[0].meta["is-managed"] = "false";
    ends();
    CHECK(probed() == std::pair{false, false});
  }
  SECTION("also behind an operation that is open there") {
    resting.properties["maintenance-mode"] = "true";
    bench.vip(n1).pending = PendingOp{{1, 1, n1}, Action::stop, ""};
    ends();
    CHECK(probed() == std::pair{false, false});
  }
}

TEST_CASE("membership: a monitor's failure has no node fenced when the maintenance ends", "[replica][S4]") {
  Bench bench;
  const OnFail rule = GENERATE(OnFail::fence, OnFail::restart);
  bench.config.primitives[0].operations = {{"monitor", 10s, {}, rule, true, 0s, {}}};
  ClusterConfig resting = bench.config;
  resting.primitives[0].meta["is-managed"] = "false";
  const bool stop_has_failed = GENERATE(false, true);
  FailureRecord not_configured{Action::monitor, 10s, 1, {}};
  not_configured.last.exit_code = 6;
  bench.vip(n1).failures = {not_configured};
  bench.state.resources["VIP"].fatal = true;
  if (stop_has_failed) bench.vip(n1).failures.push_back({Action::stop, 0s, 1, {}});
  look_after_maintenance(bench.state, bench.config, resting);
  CHECK_FALSE(bench.vip(n1).failures.empty());
  look_after_maintenance(bench.state, resting, bench.config);
  const bool is_forgotten = rule == OnFail::fence && !stop_has_failed;
  CHECK(bench.vip(n1).failures.empty() == is_forgotten);
  CHECK(bench.state.resources["VIP"].fatal != is_forgotten);
}

TEST_CASE("membership: the end of a maintenance keeps failures that no repair has settled", "[replica][S2]") {
  Bench bench;
  bench.config.primitives[0].operations = {{"monitor", 10s, {}, OnFail::fence, true, 0s, {}}};
  bench.vip(n1).failures = {{Action::monitor, 10s, 1, {}}};
  ClusterConfig resting = bench.config;
  resting.properties["maintenance-mode"] = "true";
  SECTION("a stop has failed, and a cleanup has removed its record") {
    bench.vip(n1).stop_failed = true;
  }
  SECTION("the resource stays unmanaged") {
    resting.primitives[0].meta["is-managed"] = bench.config.primitives[0].meta["is-managed"] = "false";
  }
  look_after_maintenance(bench.state, resting, bench.config);
  CHECK_FALSE(bench.vip(n1).failures.empty());
}

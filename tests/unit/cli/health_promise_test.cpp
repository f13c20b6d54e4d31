// SPDX-License-Identifier: Apache-2.0
// "Health: OK" needs evidence, and planned steps and the other commands go by the same evidence.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// Both nodes report on their services, and answer each renewal.
struct ExaminedCluster : FakeDaemon {
  ExaminedCluster() {
    view = tutorial_view();
    for (const NodeId id : {server1, server4}) fitness(id) = {.readiness = {{1}}};
    later = [](ClusterView& now) {
      for (auto& [id, node] : now.state.nodes) ++node.fitness.readiness->round;
    };
  }
  Fitness& fitness(NodeId id) { return view.state.nodes[id].fitness; }
  Attributes& meta() { return view.effective.primitives.back().meta; }
  ResourceOnNode& haproxy() { return view.state.resources["haproxy"].on[server1]; }
  /// As after init --on-both; both instances have passed their check.
  void clone_haproxy() {
    meta()["check-url"] = "http://localhost/";
    view.effective.groups.clear();
    view.effective.clones = {{"haproxy-clone", "haproxy", {}}};
    view.effective.colocations = {{"beside", "VIP", "haproxy-clone", Score::infinity()}};
    view.committed.config = view.effective;
    view.state.resources["haproxy"].cloned = true;
    view.state.resources["haproxy"].on[server4] = haproxy();
    for (const NodeId id : {server1, server4}) fitness(id).checks = std::vector{ServiceNote{"haproxy"}};
  }
  void mask_haproxy() { fitness(server4).readiness->faults = {{"haproxy", "haproxy.service is masked"}}; }
  Printed run(const std::string& line, const Call& call = {}) { return duet(*this, line, call); }
  int health() { return run("status --check").code; }
  [[nodiscard]] bool has_changed() const {
    return std::ranges::any_of(requests, [](const AdminRequest& request) {
      const auto* action = std::get_if<ClusterAction>(&request.body);
      return !request.dry_run && (action == nullptr || !std::holds_alternative<RenewReadiness>(*action));
    });
  }
};

}  // namespace

TEST_CASE_METHOD(ExaminedCluster, "health: a service with a check serves only when that has passed", "[cli][status]") {
  REQUIRE(health() == 0);
  meta()["check-url"] = "http://localhost/";
  CHECK(health() == 1);
  fitness(server1).checks = {{"haproxy", "connection refused"}};
  CHECK(health() == 1);
  haproxy().unanswered_starts = 1;
  CHECK(health() == 2);
  CHECK_THAT(run("status").out, Catch::Contains("haproxy does not answer on server1: connection refused"));
  haproxy().unanswered_starts = 0;
  fitness(server1).checks = {{"haproxy", ""}};
  CHECK(health() == 0);
}

TEST_CASE_METHOD(ExaminedCluster, "health: an unmanaged service warns, and is down if it has failed", "[cli][status]") {
  meta()["is-managed"] = "false";
  CHECK(health() == 1);
  haproxy().activity = Activity::failed;
  haproxy().failures = {failure(Action::monitor, 10s, 1, 1, "hung")};
  CHECK(health() == 2);
}

TEST_CASE_METHOD(ExaminedCluster, "health: status, JSON, why and simulate name a fault of readiness", "[cli][status]") {
  REQUIRE(run("simulate --down server1").code == 0);
  mask_haproxy();
  CHECK(health() == 1);
  for (const char* command : {"status", "status --output-format=json", "why server4", "simulate --down server1"}) {
    CAPTURE(command);
    CHECK_THAT(run(command).out, Catch::Contains("server4 is not ready for haproxy: haproxy.service is masked"));
  }
  CHECK(run("simulate --down server1").code != 0);
  CHECK(run("simulate --down server4").code == 0);
}

TEST_CASE_METHOD(ExaminedCluster, "health: two services that exclude each other are not covered", "[cli][status]") {
  view.effective.groups.clear();
  run_on(view, "VIP", server4);
  REQUIRE(health() == 0);
  REQUIRE(run("constraint colocation add haproxy with VIP -INFINITY").code == 0);
  CHECK_THAT(run("status").out, Catch::Contains("failed, haproxy would stop"));
}

TEST_CASE_METHOD(ExaminedCluster, "planned steps: a node that is not ready is named first", "[cli][safe]") {
  const std::string step = GENERATE("node standby server1", "resource move hagroup", "resource ban hagroup");
  const auto names_it = Catch::Contains("server4 is not ready for haproxy");
  mask_haproxy();
  const Printed refused = run(step + " --safe --no-strict");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, names_it);
  CHECK_THAT(run(step + " --dry-run").err, names_it);
  CHECK_FALSE(has_changed());
  const Printed scripted = run(step + " --force");
  CHECK(scripted.code == 0);
  CHECK_THAT(scripted.err, names_it);
  CHECK(has_changed());
}

TEST_CASE_METHOD(ExaminedCluster, "planned steps: --safe needs a fresh report and a node to go to", "[cli][safe]") {
  const std::string step = "node standby server1 --safe --no-strict";
  SECTION("a node does not answer") {
    later = nullptr;
    CHECK(run(step).code == 107);
  }
  SECTION("a listed file has just been changed on one node") {
    fitness(server1).readiness->files = {{"haproxy", "cfg", "new"}};
    fitness(server4).readiness->files = {{"haproxy", "cfg", "old"}};
    CHECK(run(step).code == 107);
  }
  SECTION("a step that moves nothing asks nobody") {
    later = nullptr;
    CHECK(run("node standby server4 --safe").code == 0);
  }
  SECTION("a change that waits to be confirmed") {
    CHECK(run(step + " --confirm-within=5min").code == 0);
  }
  SECTION("the other node is in standby") {
    view.effective.nodes.back().attributes["standby"] = "on";
    CHECK(run(step).code == 107);
  }
  SECTION("the storage has a fault on the node that is left") {
    view.effective.primitives.front().agent = {"ocf", "heartbeat", GENERATE("LVM-activate", "Filesystem")};
    fitness(server1).readiness->faults = {{"VIP", "a snapshot is mounted"}};
    const Printed refused = run(step);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains("VIP would be stopped on server1, but a snapshot is mounted"));
  }
  SECTION("a fault of the node that is left is no objection") {
    fitness(server1).readiness->faults = {{"haproxy", "it starts at boot"}};
    CHECK(run(step).code == 0);
  }
}

TEST_CASE_METHOD(ExaminedCluster, "health: a mute instance is an outage beside the address", "[cli][status]") {
  clone_haproxy();
  REQUIRE(health() == 0);
  const NodeId mute = GENERATE(server1, server4);
  fitness(mute).checks.front().text = "refused";
  CHECK(health() == 1);
  fitness(mute).mute = {"haproxy"};
  CHECK(health() == (mute == server1 ? 2 : 1));
}

TEST_CASE_METHOD(ExaminedCluster, "planned steps: --safe needs an instance that has passed its check", "[cli][safe]") {
  const std::string step = GENERATE("node standby server1", "resource move VIP", "resource ban VIP");
  clone_haproxy();
  std::string objection = "haproxy has not passed its check";
  SECTION("no verdict yet") {
    fitness(server4).checks.clear();
  }
  SECTION("the check cannot run") {
    fitness(server4).uncheckable = {"haproxy"};
  }
  SECTION("a crash loop") {
    view.state.resources["haproxy"].on[server4].quick_failures = 2;
    objection = "haproxy keeps failing on server4";
  }
  SECTION("the instance could not start again") {
    mask_haproxy();
    objection = "server4 is not ready for haproxy";
  }
  SECTION("a third machine has the address") {
    fitness(server1).addresses.conflicts = {{"VIP", "it is also in use by 02:00:00:00:00:09"}};
    objection = "VIP may not start on server4: it is also in use";
  }
  SECTION("the instance has another file") {
    fitness(server1).readiness->files = {{"haproxy", "cfg", "new"}};
    fitness(server4).readiness->files = {{"haproxy", "cfg", "old"}};
    objection = "the file cfg of haproxy differs between the nodes";
  }
  const Printed refused = run(step + " --safe --no-strict");
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Catch::Contains(objection));
  CHECK_FALSE(has_changed());
}

TEST_CASE_METHOD(ExaminedCluster, "move: no advice forces the address to a mute instance", "[cli][move]") {
  clone_haproxy();
  fitness(server4).mute = {"haproxy"};
  const Printed refused = run("resource move VIP server4 --dry-run");
  CHECK_THAT(refused.err, Catch::Contains("does not answer there") && !Catch::Contains("resource ban"));
}

TEST_CASE_METHOD(ExaminedCluster, "health: the next retry is named only if it will happen", "[cli][status]") {
  stop_everywhere(view, "haproxy");
  for (auto& [node, on] : view.state.resources["haproxy"].on)
    on.failures = {failure(Action::start, 0s, Score::infinite, 1, "")};
  view.retries = {{"haproxy", server1, 19500}, {"haproxy", server4, 3000}};
  CHECK_THAT(run("status").out, Catch::Contains("next retry on server4 in 3s"));
  view.effective.nodes.back().attributes["standby"] = "on";
  CHECK_THAT(run("why hagroup").out,
             Catch::Contains("Next retry on server1 in 20s") && !Catch::Contains("Nothing will"));
}

TEST_CASE_METHOD(ExaminedCluster, "status query: each word counts", "[cli][status]") {
  stop_everywhere(view, "haproxy");
  for (const auto& [words, code] : std::map<std::string, int>{{"is-state started", 1},
                                                              {"is-state stopped", 1},
                                                              {"is-state stopped members any", 0},
                                                              {"is-state started members none", 1},
                                                              {"is-state started members none on-node server4", 0},
                                                              {"is-state started members some", 64},
                                                              {"is-state started instances all", 64},
                                                              {"is-state started on-node", 64},
                                                              {"is-state startet", 64},
                                                              {"is-type group promotable", 64},
                                                              {"exists really", 64}}) {
    CAPTURE(words);
    CHECK(run("status query resource hagroup " + words).code == code);
  }
}

TEST_CASE_METHOD(ExaminedCluster, "health: a probe without an answer warns, and is no outage", "[cli][status]") {
  ResourceOnNode& idle = view.state.resources["haproxy"].on[server4];
  idle.activity = GENERATE(Activity::unknown, Activity::failed);
  idle.may_run = haproxy().may_run;
  idle.inconclusive_probes = 1;
  CHECK(health() == 1);
  CHECK_THAT(run("status").out, Catch::Contains("the probe of haproxy on server4 has not shown"));
}

TEST_CASE_METHOD(ExaminedCluster, "health: an unknown state on both nodes is no second copy", "[cli][status]") {
  for (const NodeId node : {server1, server4}) {
    ResourceOnNode& place = view.state.resources["haproxy"].on[node];
    place.activity = Activity::unknown;
    place.may_run = haproxy().may_run;
  }
  CHECK(health() == 3);
  CHECK_THAT(run("status").out, !Catch::Contains("is active on"));
}

TEST_CASE_METHOD(ExaminedCluster, "health: a hung server is down, and may be moved away", "[cli][status]") {
  fitness(server1).hung = {"haproxy"};
  CHECK(health() == 2);
  for (const char* command : {"status", "why haproxy"})
    CHECK_THAT(run(command).out, Catch::Contains("haproxy does not answer on server1: clients wait"));
  SECTION("a check is advised only if Duet does not restart it anyway") {
    CHECK_THAT(run("why haproxy").out, !Catch::Contains("check-url=URL"));
    if (GENERATE(false, true)) {
      meta()[restart_if_hung_name] = "false";
    } else {
      view.state.level = hang_recovery_minor - 1;
    }
    CHECK_THAT(run("why haproxy").out, Catch::Contains("check-url=URL"));
  }
  SECTION("no planned step is refused") {
    const std::string step = GENERATE("node standby server1", "resource move hagroup", "resource ban hagroup");
    CHECK(run(step + " --safe --no-strict").code == 0);
  }
  SECTION("in maintenance it may be stopped on purpose") {
    meta()["maintenance"] = "true";
    CHECK(health() == 1);
  }
}

TEST_CASE_METHOD(ExaminedCluster, "health: a hung instance is an outage only beside the address", "[cli][status]") {
  clone_haproxy();
  const NodeId hung = GENERATE(server1, server4);
  fitness(hung).hung = {"haproxy"};
  CHECK(health() == (hung == server1 ? 2 : 1));
  CHECK(run("node standby server1 --safe --no-strict").code == (hung == server1 ? 0 : 107));
}

TEST_CASE_METHOD(ExaminedCluster, "health: two services on one port are not covered", "[cli][status]") {
  Primitive shop = view.effective.primitives.back();
  shop.id = shop.agent.type = "shop";
  view.effective.primitives.push_back(shop);
  view.committed.config = view.effective;
  view.state.resources["shop"] = view.state.resources["haproxy"];
  run_on(view, "shop", server4);
  fitness(server1).readiness->listeners = {{"haproxy", "0.0.0.0:80"}};
  fitness(server4).readiness->listeners = {{"shop", "0.0.0.0:8080"}};
  REQUIRE(health() == 0);
  fitness(server4).readiness->listeners.push_back({"shop", "192.168.122.101:80"});
  const auto names_both = Catch::Contains("haproxy and shop cannot share a node: they listen on 0.0.0.0:80 and 192");
  CHECK(health() == 1);
  CHECK_THAT(run("status").out, names_both);
  SECTION("a step that brings them together is refused") {
    const Printed refused = run("node standby server1");
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, names_both);
    CHECK(run("resource disable shop").code == 0);
  }
  SECTION("each on an address of its own") {
    fitness(server1).readiness->listeners = {{"haproxy", "192.168.122.100:80"}};
    CHECK(health() == 0);
  }
  SECTION("two of haproxy may overlap") {
    view.effective.primitives.back().agent.type = "haproxy@shop";
    CHECK_THAT(run("status").out, !Catch::Contains("cannot share"));
  }
  SECTION("readiness=false") {
    meta()["readiness"] = "false";
    CHECK(health() == 0);
  }
}

TEST_CASE_METHOD(ExaminedCluster, "health: a differing file blames only a node that serves no client",
                 "[cli][status]") {
  clone_haproxy();
  fitness(server1).readiness->faults = {{"haproxy", "the file cfg differs from that on server4"}};
  if (GENERATE(false, true))
    fitness(server4).readiness->faults = {{"haproxy", "the file cfg differs from that on server1"}};
  CHECK_THAT(run("status").out,
             Catch::Contains("server4 is not ready for haproxy: the file cfg differs from that on server1") &&
                 Catch::Contains("repair it on server4") && !Catch::Contains("repair it on server1") &&
                 !Catch::Contains("also:"));
  CHECK_THAT(run("why server1").out, !Catch::Contains("server1 is not ready"));
  view.effective.colocations.clear();
  CHECK_THAT(run("status").out, Catch::Contains("the file cfg of haproxy differs between the nodes") &&
                                    !Catch::Contains("repair it on") && !Catch::Contains("also:"));
}

TEST_CASE_METHOD(ExaminedCluster, "doctor: a differing file is mended by a roll-out", "[cli][doctor]") {
  const std::string name = GENERATE("", "cfg");
  fitness(server1).readiness->files = {{"haproxy", name, "new"}};
  fitness(server4).readiness->files = {{"haproxy", name, "old"}};
  Attributes& meta = std::ranges::find(view.effective.primitives, "haproxy", &Primitive::id)->meta;
  meta.erase("ready-files");
  if (name.empty()) CHECK_THAT(run("doctor").out, Catch::Contains("copy the right") && !Catch::Contains("rollout"));
  meta["ready-files"] = "cfg";
  fitness(server1).readiness->faults = {{"haproxy", "the file cfg differs from that on server4"}};
  CHECK_THAT(run("doctor").out, Catch::Contains("duet rollout PATH PATH") && Catch::Contains("duet consent give") &&
                                    !Catch::Contains("not ready for"));
}

}  // namespace duet::cli::test

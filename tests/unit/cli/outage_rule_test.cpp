// SPDX-License-Identifier: Apache-2.0
// The rule of docs/reference/changes.md: what is refused, what asks to stop a service, and what is never refused.
#include "core/model/state/node_attributes.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

/// The tutorial's pair, whose nodes renew their readiness when they are asked.
struct RuledPair : FakeDaemon {
  RuledPair() {
    view = tutorial_view();
    for (auto& [id, node] : view.state.nodes) node.fitness.readiness = Readiness{1};
    later = [](ClusterView& now) {
      for (auto& [id, node] : now.state.nodes) ++node.fitness.readiness->round;
    };
  }
  Printed run(const std::string& line) { return duet(*this, line); }
  void commit(const std::string& line) {
    const Printed done = run(line);
    INFO(line << "\n" << done.err);
    REQUIRE(done.code == 0);
  }
  void check_refused(const std::string& line, const std::string& words) {
    CAPTURE(line);
    const ClusterConfig before = view.effective;
    const std::size_t orders = admind.requests.size();
    for (const std::string option : {"", " --yes", " --dry-run"}) {
      const Printed refused = run(line + option);
      CHECK(refused.code == 107);
      CHECK_THAT(refused.err, Contains(words) && Contains("add --force"));
    }
    CHECK(view.effective == before);
    for (std::size_t i = orders; i < admind.requests.size(); ++i)
      CHECK(std::holds_alternative<DescribeNodes>(admind.requests[i]));
    const Printed forced = run(line + " --force --dry-run");
    CHECK(forced.code == 0);
    CHECK_THAT(forced.err, Contains("--force overrides: ") && Contains(words));
  }
  std::vector<ServiceNote>& faults(NodeId node) { return view.state.nodes[node].fitness.readiness->faults; }

  /// A promotable clone on both nodes, promoted on server1. Only that node has a promotion score.
  void add_database() {
    commit("resource create db Dummy promotable --force");
    run_on(view, "db", server1);
    ResourceState& db = view.state.resources["db"];
    db.cloned = true;
    db.on[server4] = db.on[server1];
    db.on[server1].promotion = Promotion::promoted;
    db.on[server1].may_be_promoted = true;
    score(server1);
  }
  void score(NodeId node) {
    merge_attribute(view.state, {{AttributeKind::permanent, node, "master-db"}, "10", {1, 1, node}});
  }
};

}  // namespace

TEST_CASE_METHOD(RuledPair, "rule: the last usable node is not taken away", "[cli][rule]") {
  std::string words = "VIP would stop";
  SECTION("the other is not ready") {
    faults(server4) = {{"haproxy", "it is masked"}};
    words = "hagroup would be left down: server4 is not ready for haproxy: it is masked";
  }
  SECTION("the other is in standby") {
    commit("node standby server4");
  }
  SECTION("the other is banned") {
    commit("resource ban hagroup server4");
  }
  SECTION("the other has stopped") {
    view.state.nodes[server4].membership = Membership::absent;
    view.state.nodes[server4].evidence =
        Evidence{EvidenceKind::fenced, server4, view.state.nodes[server4].incarnation.boot, "", "", {}};
  }
  SECTION("nothing could start without a fence device") {
    view.effective.devices.clear();
  }
  SECTION("a rule follows the failed ping of the other") {
    merge_attribute(view.state, {{AttributeKind::permanent, server1, "pingd"}, "1", {1, 1, server1}});
    commit("constraint location hagroup rule score=-INFINITY not_defined pingd");
  }
  SECTION("the service is on its way there") {
    commit("node standby server4");
    for (const char* id : {"VIP", "haproxy"}) stop_everywhere(view, id);
  }
  for (const char* line : {"node standby server1", "resource ban hagroup server1", "cluster stop", "cluster destroy"})
    check_refused(line, words);
}

TEST_CASE_METHOD(RuledPair, "rule: a refusal names the command that opens the other node", "[cli][rule]") {
  commit("node standby server4");
  CHECK_THAT(run("node standby server1").err, Contains("Fix:  first: duet node unstandby server4; or to stop it"));
}

TEST_CASE_METHOD(RuledPair, "rule: a peer that has just been started is awaited", "[cli][rule]") {
  view.state.solo = true;
  view.state.nodes[server4].membership = Membership::absent;
  later = [this, renew = later](ClusterView& now) {
    renew(now);
    if (questions > 3) now.state.nodes[server4].membership = Membership::joined;
  };
  commit("node standby server1");
}

TEST_CASE_METHOD(RuledPair, "rule: a doubt and a start that only sends the service back are warnings", "[cli][rule]") {
  std::string line = "node standby server1";
  faults(server4) = {{.resource = "haproxy", .text = "it starts at boot", .is_doubt = true}};
  SECTION("a doubt") {}
  SECTION("a move") {
    faults(server4).front().is_doubt = false;
    line = "resource move hagroup server4";
    CHECK_THAT(run(line + " --dry-run").out,
               Contains("Start haproxy server4 (would fail: ") && Contains("Start haproxy server1\n"));
  }
  CHECK(run(line + " --safe").code == 107);
  const Printed done = duet(*this, line, {.input_terminal = true, .err_terminal = true});
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Contains("Warning: ") && Contains("it starts at boot"));
}

TEST_CASE_METHOD(RuledPair, "rule: a start that is repeated for ever leaves the service down", "[cli][rule]") {
  commit("property set start-failure-is-fatal=false");
  faults(server4) = {{"haproxy", "it is masked"}};
  check_refused("node standby server1", "hagroup would be left down");
}

TEST_CASE_METHOD(RuledPair, "rule: these commands ask to stop", "[cli][rule]") {
  faults(server4) = {{"haproxy", "it is masked"}};
  commit(GENERATE("resource disable VIP", "resource meta hagroup target-role=Stopped",
                  "resource delete hagroup --dry-run", "property set stop-all-resources=true", "node standby --all",
                  "node standby server1 server4", "cluster stop --all", "cluster destroy --all --yes", "cluster kill",
                  "stonith fence server1 --dry-run", "property set stonith-enabled=false"));
}

TEST_CASE_METHOD(RuledPair, "rule: asking to stop one resource excuses only what depends on it", "[cli][rule]") {
  commit("resource create job Dummy");
  run_on(view, "job", server1);
  commit(GENERATE("constraint location job avoids server4",
                  "constraint location job rule score=-INFINITY #uname ne server1"));
  SECTION("the others can move") {
    CHECK(run("node standby server1 --safe").code == 107);
    const Printed done = run("node standby server1");
    CHECK(done.code == 0);
    CHECK_THAT(done.err, Contains("Warning: job would stop"));
  }
  SECTION("the others depend on it") {
    commit("constraint colocation add hagroup with job");
    commit("node standby server1");
  }
  SECTION("the others have nowhere to go") {
    faults(server4) = {{"haproxy", "it is masked"}};
    check_refused("node standby server1", "hagroup would be left down");
  }
  SECTION("it joins a disabled group") {
    commit("resource disable hagroup");
    check_refused("resource group add hagroup job", "job would stop");
  }
}

TEST_CASE_METHOD(RuledPair, "rule: the end of maintenance is examined", "[cli][rule]") {
  faults(server4) = {{"haproxy", "it is masked"}};
  commit("property set maintenance-mode=true");
  commit("node standby server1");
  check_refused("property set maintenance-mode=false", "hagroup would be left down");
}

TEST_CASE_METHOD(RuledPair, "rule: the end of maintenance carries out what a standby has asked for", "[cli][rule]") {
  const auto record = [this](const std::string& line) {
    commit(line);
    history.items.push_back({view.committed.position, "", "", view.committed.command, 0, view.effective});
  };
  const auto [begin, end] = GENERATE(
      table<std::string, std::string>({{"property set maintenance-mode=true", "property unset maintenance-mode"},
                                       {"node maintenance server1", "node unmaintenance server1"},
                                       {"resource unmanage hagroup", "resource manage hagroup"}}));
  record(begin);
  SECTION("all nodes") {
    record(GENERATE("node standby --all", "node standby server4 server1"));
    record("resource meta haproxy priority=1");
    commit(end);
  }
  SECTION("the only node that the service's own constraint allows") {
    record("constraint location hagroup avoids server4");
    record("node standby server1");
    commit(end);
  }
  SECTION("one node after the other asks for nothing") {
    for (const std::string words : {"standby --all", "unstandby --all", "standby server1", "standby server4"})
      record("node " + words);
    check_refused(end, "VIP would stop");
  }
}

TEST_CASE_METHOD(RuledPair, "rule: an address that another machine has taken would not start again", "[cli][rule]") {
  Primitive& address = view.effective.primitives.front();
  address.agent.provider = "duet";
  view.state.nodes[server1].fitness.addresses.conflicts = {{"VIP", "it is also in use"}};
  SECTION("whatever stops it is refused") {
    for (const std::string line : {"node standby server1", "cluster stop server1", "resource move hagroup server4",
                                   "resource ban hagroup", "resource restart VIP", "resource update VIP arp_count=2"})
      check_refused(line, "hagroup would be left down: VIP would not start on server");
  }
  SECTION("the rest passes") {
    for (const std::string line :
         {"node standby server4", "resource restart haproxy", "resource disable hagroup",
          "resource update VIP ip=192.168.122.77", "resource update VIP duplicate_check=false"})
      CHECK_THAT(run(line + " --dry-run").err, !Contains("left down"));
  }
  SECTION("another agent minds it only with IPv6") {
    address.agent.provider = "heartbeat";
    commit("node standby server1 --dry-run");
    address.parameters["ip"] = "fd00::1";
    check_refused("node standby server1", "VIP would not start on server4");
  }
}

TEST_CASE_METHOD(RuledPair, "rule: a stop that the other node's has overtaken is examined again", "[cli][rule]") {
  int claims = 0;
  claim_leave = [&](ClusterView& now) {
    AdminReply reply;
    if (++claims < 3) reply.error = Error{Errc::busy, "another command is about to stop server4"};
    now.state.nodes[server4].leaving = !reply.error;
    return reply;
  };
  const Printed refused = run(GENERATE("cluster stop server1", "cluster destroy --yes"));
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Contains("VIP would stop"));
  CHECK(
      std::ranges::none_of(admind.requests, [](const auto& one) { return std::holds_alternative<ControlNodes>(one); }));
}

TEST_CASE_METHOD(RuledPair, "rule: maintenance may hold back a service that has not started yet", "[cli][rule]") {
  for (const char* id : {"VIP", "haproxy"}) stop_everywhere(view, id);
  commit(GENERATE("property set maintenance-mode=true", "resource unmanage hagroup"));
}

TEST_CASE_METHOD(RuledPair, "rule: a service is guarded in the middle of its move", "[cli][rule]") {
  stop_everywhere(view, "haproxy");
  view.state.resources["haproxy"].last_node = server1;
  check_refused("constraint location hagroup avoids server1 server4", "VIP would stop");
  commit("property set maintenance-mode=true");
}

TEST_CASE_METHOD(RuledPair, "rule: the agent judges a new member that goes before a running one", "[cli][rule]") {
  const Call root{.root = true, .rejected = "arp_count"};
  const std::string create = "resource create pre IPaddr2 ip=192.168.122.9 arp_count=0 --group hagroup";
  CHECK_THAT(duet(*this, create + " --before VIP", root).err,
             Contains("hagroup would be left down: the agent of pre rejects"));
  CHECK(duet(*this, create, root).code == 0);
}

TEST_CASE_METHOD(RuledPair, "rule: a dry run fails for a stop that maintenance holds back", "[cli][rule]") {
  commit("resource unmanage haproxy");
  for (const std::string line : {"resource restart VIP", "resource disable VIP --wait=5"})
    CHECK(run(line + " --dry-run").code == 1);
}

TEST_CASE_METHOD(RuledPair, "rule: a dry run of init fails for a fence device of that name", "[cli][rule]") {
  const std::string init = "init " + view.effective.name + " server4 --fence-map=server1:A;server4:B --dry-run";
  const Printed refused = run(init);
  CHECK(refused.code == 108);
  CHECK_THAT(refused.err, Contains("vmfence exists with other settings"));
}

TEST_CASE_METHOD(RuledPair, "rule: a restart must be expected to come back", "[cli][rule]") {
  faults(server1) = {{"haproxy", "its configuration fails the test"}};
  commit("resource restart haproxy --dry-run");
  faults(server4) = faults(server1);
  check_refused("resource restart haproxy", "hagroup would be left down");
}

TEST_CASE_METHOD(RuledPair, "rule: a promoted role is a service", "[cli][rule]") {
  add_database();
  check_refused("node standby server1", "db-clone would not be promoted");
  score(server4);
  commit("node standby server1 --dry-run");
  commit("resource meta db-clone target-role=Unpromoted --dry-run");
  commit("constraint order start VIP then promote db-clone");
  CHECK_THAT(run("resource disable hagroup --safe").err, Contains("Error: db-clone would not be promoted"));
  CHECK_THAT(run("resource restart hagroup --safe").err, Contains("this would also demote db"));
}

TEST_CASE_METHOD(RuledPair, "rule: a clone that is starting may still give what a constraint waits for",
                 "[cli][rule]") {
  commit("resource create db Dummy promotable --force");
  commit(GENERATE("constraint colocation add hagroup with promoted db-clone",
                  "constraint location hagroup rule score=-INFINITY not_defined pingd"));
}

TEST_CASE_METHOD(RuledPair, "rule: neither a repair nor an emergency change is refused", "[cli][rule]") {
  commit("node standby server4");
  SECTION("a repair that moves the idle address, while files differ") {
    stop_everywhere(view, "haproxy");
    view.state.resources["haproxy"].on[server1].failures = {failure(Action::start, 0s, Score::infinite, 1, "")};
    view.state.nodes[server1].fitness.readiness->files = {{"haproxy", "cfg", "new"}};
    view.state.nodes[server4].fitness.readiness->files = {{"haproxy", "cfg", "old"}};
    commit("node unstandby server4 --safe");
  }
  SECTION("an emergency change") {
    emergency = true;
    CHECK(run("node standby server1 --safe").code == 107);
    commit("node standby server1");
  }
}

TEST_CASE_METHOD(RuledPair, "rule: a node keeps its last fence device", "[cli][rule]") {
  check_refused("stonith update vmfence pcmk_host_map=server1:Node1", "the last fence device of server4");
  check_refused("stonith meta vmfence target-role=Stopped", "the last fence device of server1 and server4");
  commit("stonith create second fence_xvm pcmk_host_map=server4:Node4");
  commit("stonith update vmfence pcmk_host_map=server1:Node1");
  for (const std::string line : {"stonith delete second", "stonith disable second"}) {
    CHECK_THAT(run(line).err, Contains("the last fence device of server4") && Contains("add --yes"));
    commit(line + " --yes --dry-run");
  }
  commit("property set stonith-enabled=false");
  commit("stonith delete second");
}

TEST_CASE_METHOD(RuledPair, "rule: a standby that another one has overtaken is examined again", "[cli][rule]") {
  view.committed.config = view.effective;
  overtake = [](ClusterView& now) {
    now.effective.nodes.back().attributes["standby"] = "on";
    now.committed.config = now.effective;
    ++now.committed.position.index;
  };
  CHECK(run("node standby server1").code == 107);
  CHECK_FALSE(node_options(view.effective.nodes.front()).standby);
}

TEST_CASE_METHOD(RuledPair, "rule: --wait does not await the check of another service", "[cli][rule]") {
  view.effective.primitives.back().meta["check-url"] = "http://localhost/";
  commit("node standby server4 --wait=20");
}

TEST_CASE_METHOD(RuledPair, "rule: --wait does not take a failed stop for an empty node", "[cli][rule]") {
  commit("resource op defaults on-fail=block");
  commit(GENERATE("node standby server1", "node standby --all"));
  ResourceOnNode& place = view.state.resources["haproxy"].on[server1];
  place.activity = Activity::failed;
  place.stop_failed = true;
  place.failures = {failure(Action::stop, 0s, Score::infinite, 1, "")};
  stop_everywhere(view, "VIP");
  const Printed done = run("node standby server1 --wait=20");
  CHECK(done.code == 1);
  CHECK_THAT(done.err, Contains("haproxy has not stopped"));
}

}  // namespace duet::cli::test

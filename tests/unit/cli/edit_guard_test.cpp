// SPDX-License-Identifier: Apache-2.0
// A change is examined before a service is stopped for it, and its command tells the truth about the result.
#include "core/admin/admin.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

/// The tutorial's pair, whose machines answer. server4 lacks nginx.
struct GuardedPair : FakeDaemon {
  std::vector<std::string> interfaces{"lo", "enp1s0", "vlan7"};
  std::string complaint;                                     ///< of haproxy on both nodes
  std::map<std::string, std::vector<ResourceFault>> faults;  ///< by node

  GuardedPair() {
    view = tutorial_view();
    for (auto& [id, node] : view.state.nodes) node.in_corosync = true;
    admind.answer = [this](const SetupRequestBody& request, const auto&) {
      SetupResult result;
      for (const std::string& name : std::get<DescribeNodes>(request).names) {
        NodeFacts facts;
        facts.addresses = {{"enp1s0", name == "server1" ? "192.168.122.11/24" : "192.168.122.14/24", 1500}};
        facts.examined.emplace().interfaces = interfaces;
        facts.examined->units = {{"haproxy.service", true, false, false, complaint},
                                 {"nginx.service", name == "server1", false, false, ""}};
        const auto& question = std::get<DescribeNodes>(request).examine;
        for (const ResourceFault& fault : faults[name]) {
          if (question && std::ranges::contains(question->resources.wanted, fault.resource))
            facts.examined->faults.push_back(fault);
        }
        result.nodes.push_back({name, {}, facts, {}});
      }
      return result;
    };
  }
  Printed run(const std::string& line, const Call& call = {}) { return duet(*this, line, call); }

  /// Each of `refusing` ends with 107, and `passing` goes on. All of them print `words`.
  void check_options(const std::string& line, const std::string& words, const Call& call,
                     const std::vector<std::string>& refusing, const std::string& passing) {
    const ClusterConfig before = view.effective;
    for (const std::string& options : refusing) {
      CAPTURE(line, options);
      const Printed refused = run(line + options, call);
      CHECK(refused.code == 107);
      CHECK_THAT(refused.err, Contains(words));
      CHECK(view.effective == before);
    }
    CAPTURE(line);
    const Printed done = run(line + passing, call);
    CHECK(done.code == 0);
    CHECK_THAT(done.err, Contains(words));
    view.effective = before;
  }
  void check_refusal(const std::string& line, const std::string& words, const Call& call = {}) {
    check_options(line, words, call, {"", " --yes", " --dry-run", " --safe", " --safe --force"}, " --force");
  }
  void check_doubt(const std::string& line, const std::string& words, const Call& call = {}) {
    check_options(line, words, call, {" --safe", " --safe --dry-run"}, "");
  }

  ResourceOnNode& fail_haproxy(NodeId node, Action action, std::int64_t unix_ms = 0) {
    ResourceOnNode& on = view.state.resources["haproxy"].on[node];
    on.failures = {failure(action, action == Action::monitor ? 30s : 0s, Score::infinite, 1, "")};
    on.failures.front().last.unix_ms = unix_ms;
    return on;
  }
};

}  // namespace

TEST_CASE_METHOD(GuardedPair, "edits: one that would end a service is refused, and a doubt is a warning",
                 "[cli][edits]") {
  check_refusal("resource update VIP nic=ens3", "VIP could not start on server1: it has no interface ens3");
  check_refusal("resource update VIP nic=vlan7 cidr_netmask=", "cidr_netmask is not set");
  check_refusal("resource update VIP iflabel=frontends --skip-check=parameters", "enp1s0:frontends");
  check_refusal("resource update VIP arp_count=0", "rejects arp_count=0 on server1: bad arp_count",
                {.rejected = "arp_count"});
  check_doubt("resource update haproxy op stop timeout=500ms", "the stop timeout of 500ms");
  check_refusal("constraint location hagroup avoids server1 server4", "VIP would stop");
  check_refusal("property set symmetric-cluster=false", "VIP would stop");
  check_refusal("resource create D Dummy --disabled --group hagroup --before haproxy", "haproxy would stop");
  SECTION("a dependant that could not start again") {
    complaint = "unknown keyword";
    check_refusal("resource update VIP arp_count=3", "haproxy could not start on server1: unknown keyword");
    CHECK(run("resource restart haproxy").code == 107);
  }
  SECTION("a new member, whose failed start would move or stop its group") {
    check_doubt("resource create B IPaddr2 ip=192.168.122.9 nic=ens3 --group hagroup", "no interface ens3");
  }
  SECTION("in maintenance") {
    view.effective.properties["maintenance-mode"] = "true";
    check_doubt("resource update VIP nic=ens3", "no interface ens3");
  }
  SECTION("nodes that do not list their interfaces") {
    interfaces.clear();
    check_refusal("resource update VIP nic=ens3", "no interface ens3 with an address");
  }
  SECTION("nodes that do not answer") {
    admind.down = true;
    CHECK_THAT(run("resource update VIP nic=ens3 --safe").err, Contains("the change was not examined"));
  }
}

TEST_CASE_METHOD(GuardedPair, "edits: a first member without its program or device is refused", "[cli][edits]") {
  faults["server1"] = faults["server4"] = {{"N", ResourceFault::Kind::missing, "/opt/n is not installed"}};
  const std::string create = "resource create N systemd:nginx --group hagroup --before VIP";
  check_refusal(create, "N could not start on server1: /opt/n is not installed");
  SECTION("also behind a member that has not provided it where it runs") {
    view.effective.primitives.push_back({"D", {"ocf", "heartbeat", "Dummy"}, {}, {}, {}});
    view.effective.groups.front().members.insert(view.effective.groups.front().members.begin(), "D");
    view.state.resources["D"] = view.state.resources["VIP"];
    check_refusal(create, "/opt/n is not installed");
    faults.erase("server1");
    CHECK_THAT(run(create).err, !Contains("could not start"));
  }
}

TEST_CASE_METHOD(GuardedPair, "edits: what would run outside the cluster is refused once", "[cli][edits]") {
  const auto [kind, words] = GENERATE(
      table<ResourceFault::Kind, std::string>({{ResourceFault::Kind::fstab, "/etc/fstab of server4 mounts X"},
                                               {ResourceFault::Kind::leftover, "would leave X running on server4"}}));
  faults["server4"] = {{"N", kind, "X"}};
  const std::string create = "resource create N systemd:nginx --disabled";
  const Printed refused = run(create);
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err, Contains(words));
  CHECK(run(create + " --force").code == 0);
  CHECK(run("resource update N op monitor interval=5s").code == 0);
}

TEST_CASE_METHOD(GuardedPair, "edits: a stateless unit must start no other resource", "[cli][edits][S26]") {
  faults["server4"] = {{"haproxy", ResourceFault::Kind::tie, "systemd would also start nginx.service", "N"}};
  const std::string mark = "resource meta hagroup requires=nothing";
  CHECK_THAT(run(mark).err, Contains("Error: haproxy cannot start without fencing on server4: systemd would"));
  REQUIRE(run(mark + " --force").code == 0);
  CHECK(run("resource create O systemd:haproxy@other --disabled --skip-check=agent").err.find("without fencing") ==
        std::string::npos);
  CHECK_THAT(run("resource create N systemd:nginx --disabled").err, Contains("Error: haproxy cannot start without"));
}

TEST_CASE_METHOD(GuardedPair, "edits: harmless and intended ones ask nothing", "[cli][edits]") {
  const std::string line = GENERATE(
      "resource update VIP nic=enp1s0", "resource update VIP nic=vlan7",
      "resource update VIP cidr_netmask=255.255.255.0", "resource disable VIP", "property set stop-all-resources=true",
      "resource clone hagroup clone-max=1", "resource create A IPaddr2 ip=10.9.9.9 cidr_netmask=32 nic=lo clone",
      "resource meta haproxy check-url=http://localhost/", "constraint location hagroup prefers server4");
  CAPTURE(line);
  // The agent rejects the running settings too, so its complaint proves nothing.
  CHECK(run(line, {.input_terminal = true, .err_terminal = true, .rejected = "ip"}).code == 0);
}

TEST_CASE_METHOD(GuardedPair, "edits: what can never work needs --force, and then blocks nothing", "[cli][edits]") {
  const std::string line =
      GENERATE("resource update VIP cidr_netmask=42", "resource update VIP cidr_netmask=255.0.255.0",
               "resource update VIP ip=192.168.122.255", "resource update VIP nic=enp1s0:frontends",
               "resource update VIP op stop timeout=20ms", "resource update VIP iflabel=eth0:1 --skip-check=parameters",
               "resource clone hagroup", "resource create A IPaddr2 ip=192.168.122.9 clone");
  CAPTURE(line);
  for (const char* option : {" --yes", " --dry-run"}) CHECK(run(line + option, {.rejected = "iflabel"}).code != 0);
  CHECK(requests.empty());
  CHECK(run(line + " --force").code == 0);
  // The fixture's agent does not list iflabel, and an update checks the names of all stored parameters.
  const std::string skip = line.ends_with("--skip-check=parameters") ? " --skip-check=parameters" : "";
  CHECK(run("resource update VIP arp_count=3 --skip-check=address" + skip, {.rejected = "iflabel"}).code == 0);
}

TEST_CASE_METHOD(GuardedPair, "edits: other ways to an address on both nodes", "[cli][edits]") {
  CHECK_THAT(run("resource clone haproxy").err, Contains("--on-both") && !Contains("clone hagroup"));
  const std::string on_lo = "resource create A IPaddr2 ip=10.9.9.9 cidr_netmask=32 nic=lo clone";
  CHECK(run(on_lo, {.rejected = "clone_max"}).code == 1);
  REQUIRE(run(on_lo).code == 0);
  CHECK(run("resource update A nic=enp1s0").code == 1);
  REQUIRE(run("resource clone hagroup clone-max=1").code == 0);
  CHECK(run("resource meta hagroup-clone clone-max=").code == 1);
}

TEST_CASE_METHOD(GuardedPair, "edits: a preview names no node that lacks the unit", "[cli][edits]") {
  CHECK_THAT(run("resource create N systemd:nginx --dry-run").out, Contains("Start N server1"));
}

TEST_CASE_METHOD(GuardedPair, "edits: a command says what its effect waits for", "[cli][edits]") {
  SECTION("a fencing") {
    view.state.nodes[server1].membership = Membership::absent;
    view.state.nodes[server1].unclean = true;
    for (auto& [id, resource] : view.state.resources) resource.on[server1].activity = Activity::unknown;
    const Printed done = run("resource move hagroup server4");
    CHECK(done.code == 0);
    CHECK_THAT(done.err, Contains(": server1 is unreachable"));
  }
  SECTION("a stop that cannot begin") {
    REQUIRE(run("resource create D Dummy").code == 0);
    run_on(view, "D", server1);
    REQUIRE(run("constraint order hagroup then D").code == 0);
    REQUIRE(run("resource unmanage D").code == 0);
    const Printed done = run("resource move hagroup server4");
    CHECK(done.code == 1);
    CHECK_THAT(done.err, Contains("Why:  the stop of haproxy on server1 has to wait: ") && !Contains("it was moved"));
  }
  SECTION("the end of maintenance") {
    REQUIRE(run("property set maintenance-mode=true").err.empty());
    const std::string line =
        GENERATE("resource disable haproxy", "resource update VIP arp_count=3", "node standby server1");
    CHECK_THAT(run(line + " --output-format=json").out, Contains("has to wait: the cluster is in maintenance mode"));
  }
  SECTION("a node") {
    for (Node& node : view.effective.nodes) node.attributes["standby"] = "on";
    CHECK_THAT(run("resource create D Dummy").err, Contains("D cannot start yet"));
  }
}

TEST_CASE_METHOD(GuardedPair, "edits: --wait fails if a service ends up down", "[cli][edits]") {
  int expected = 0;
  SECTION("it moves") {}
  SECTION("it cannot start") {
    expected = 1;
  }
  SECTION("it never answers") {
    expected = 124;
    view.effective.primitives.back().meta["check-url"] = "http://localhost/";
  }
  later = [&](ClusterView& now) {
    if (!node_options(now.effective.nodes.front()).standby) return;
    for (const char* id : {"VIP", "haproxy"}) run_on(now, id, server4);
    if (expected != 1) return;
    stop_everywhere(now, "haproxy");
    fail_haproxy(server4, Action::start);
  };
  const Printed done = run("node standby server1 --wait=20");
  CHECK(done.code == expected);
  if (expected != 0) CHECK_THAT(done.err, Contains("stays in force as commit"));
}

TEST_CASE_METHOD(GuardedPair, "edits: a rollback that deletes a running resource is refused", "[cli][edits]") {
  ClusterConfig empty = view.effective;
  empty.primitives.clear();
  empty.groups.clear();
  history.items = {{{1, 1}, "", "", "", 1000, empty}, {{1, 2}, "", "", "", 2000, view.effective}};
  view.effective.nodes.back().attributes["standby"] = "on";
  const ClusterConfig before = view.effective;
  for (const std::string option : {"", " --yes", " --dry-run"}) {
    const Printed refused = run("rollback 1" + option);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Contains("Error: hagroup would be stopped and deleted") && !Contains("unstandby"));
  }
  CHECK(view.effective == before);
}

TEST_CASE_METHOD(GuardedPair, "edits: a rollback cleans up only what the undone change caused", "[cli][edits]") {
  history.items = {{{1, 1}, "", "", "", 1000, view.effective}};
  view.effective.primitives.back().meta["priority"] = "1";
  history.items.push_back({{1, 2}, "", "", "", 2000, view.effective});
  bool cleans = false;
  SECTION("a failed start") {
    fail_haproxy(server4, Action::start, 3000);
    cleans = true;
  }
  SECTION("a failed monitor after a change of its address") {
    history.items.back().config.primitives.front().parameters["nic"] = "lo";
    fail_haproxy(server4, Action::monitor, 3000);
    cleans = true;
  }
  SECTION("an unrelated failed monitor") {
    fail_haproxy(server4, Action::monitor, 3000);
  }
  SECTION("an earlier failure") {
    fail_haproxy(server4, Action::start, 1500);
  }
  SECTION("a failed stop") {
    fail_haproxy(server4, Action::start, 3000).stop_failed = true;
  }
  SECTION("a fencing") {
    fail_haproxy(server4, Action::start, 3000).caused_fencing = true;
  }
  SECTION("a block") {
    view.effective.operation_defaults["on-fail"] = "block";
    fail_haproxy(server4, Action::start, 3000).activity = Activity::failed;
  }
  CHECK(run("rollback 1").code == 0);
  REQUIRE(requests.size() == (cleans ? 2U : 1U));
  if (cleans) CHECK(action_of<CleanupResource>(*this, 1).node == server4);
}

TEST_CASE_METHOD(GuardedPair, "edits: a repeated ban and a move back are changes", "[cli][edits]") {
  view.state.resources["VIP"].preferred = server4;
  CHECK(run("resource move hagroup server1").code == 0);
  CHECK(action_of<MoveResource>(*this).target == server1);
  for (int i = 0; i < 2; ++i)
    CHECK_THAT(run("resource ban hagroup server4 lifetime=PT12S").err, !Contains("unchanged"));
  CHECK(edit_of<AddLocation>(*this, 2, 1).constraint.lifetime > 12s);
  CHECK(view.effective.locations.back().lifetime == 12s);
}

TEST_CASE_METHOD(GuardedPair, "edits: a parameter that is changed back needs no restart", "[cli][edits]") {
  const auto needs_stop_after = [&](const char* netmask) {
    const ClusterConfig before = view.effective;
    view.effective.primitives.front().parameters["cidr_netmask"] = netmask;
    view.state = state_after_commit(before, view.effective, view.state);
    return view.state.find("VIP", server1)->needs_stop;
  };
  CHECK(needs_stop_after("25"));
  CHECK(needs_stop_after("26"));
  CHECK(needs_stop_after("25"));
  SECTION("it still runs as it was started") {
    CHECK_FALSE(needs_stop_after("24"));
  }
  SECTION("it is being reloaded") {
    view.state.resources["VIP"].on[server1].pending = PendingOp{{1, 5, server1}, Action::reload, ""};
    CHECK(needs_stop_after("24"));
  }
}

TEST_CASE_METHOD(GuardedPair, "edits: a planned step objects to a running reboot", "[cli][edits]") {
  const std::string line = GENERATE("node standby server1 --safe", "resource move hagroup server4 --safe");
  view.job = PlannedJob{PlannedJob::Kind::reboot, "reboot of server4 (server1 follows)"};
  const Printed refused = run(line);
  CHECK(refused.code == 107);
  CHECK_THAT(refused.err, Contains("the reboot of server4 (server1 follows) is in progress"));
  view.job->kind = PlannedJob::Kind::corosync_change;
  CHECK_THAT(run(line + " --dry-run").err, !Contains("in progress"));
}

}  // namespace duet::cli::test

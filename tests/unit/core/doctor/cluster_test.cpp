// SPDX-License-Identifier: Apache-2.0
// corosync, fencing and the configuration.
#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("cluster: nothing is said of a healthy pair", "[doctor]") {
  CHECK(findings(healthy_pair(), check_cluster).empty());
}

TEST_CASE("cluster: the longest heartbeat gap says whether the fast token fits", "[doctor]") {
  const auto said = [](std::int64_t gap_ms, std::int64_t hours) {
    Facts facts = healthy_pair();
    facts.view->longest_heartbeat_gap_ms = gap_ms;
    facts.view->heartbeats_heard_ms = hours * 3'600'000;
    Report report;
    check_cluster(facts, report);
    std::string text;
    for (const Check& check : report.checks({})) text += check.text;
    return text;
  };
  CHECK_THAT(said(0, 0), !Catch::Contains("token=fast"));
  CHECK_THAT(said(1040, 1), Catch::Contains("1.04s in 60min") && Catch::Contains("watch for a day"));
  CHECK_THAT(said(1040, 30), Catch::Contains("none was too long"));
  CHECK_THAT(said(1700, 1), Catch::Contains("can have a node fenced"));
}

TEST_CASE("cluster: a shorter consensus is suggested, without a warning", "[doctor]") {
  const auto hints = [](const std::string& totem) {
    Facts facts = healthy_pair();
    facts.corosync_conf += "totem {\n" + totem + "}\n";
    Report report;
    check_cluster(facts, report);
    Lines fixes;
    for (const Check& check : report.checks({})) {
      if (check.severity == Severity::hint) fixes.push_back(check.fix);
    }
    return fixes;
  };
  CHECK(hints("") == Lines{"duet cluster config update totem consensus=300"});
  CHECK(hints("consensus: 300\n").empty());
}

TEST_CASE("cluster: a short consensus with knet's default pings is a warning", "[doctor]") {
  Facts facts = healthy_pair();
  facts.corosync_conf += "totem {\nconsensus: 300\n}\n";
  const Lines found = findings(facts, check_cluster);
  REQUIRE_FALSE(found.empty());
  CHECK_THAT(found.front(), Catch::EndsWith("link update 0 options ping_interval=200 ping_timeout=1500 pong_count=1"));
}

TEST_CASE("cluster: a node that runs and is not heard, another one that does not run", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view->state.nodes[NodeId{2}].in_corosync = false;
  facts.machines[1].facts->examined->ring = RingFact{"TestCluster", {"192.168.122.11"}, {}};
  CHECK_THAT(findings(facts, check_cluster).front(),
             Catch::StartsWith("corosync  ERROR server4 runs corosync but is unreachable"));
  facts.machines[1].facts->cluster_runs = false;
  CHECK(findings(facts, check_cluster).front() ==
        "corosync  WARNING the cluster is not running on server4 / duet cluster start server4");
}

TEST_CASE("cluster: an agent whose off is not exact is named, with a warning if it is trusted", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view->effective.devices[0].agent = "fence_lpar";
  Report report;
  check_cluster(facts, report);
  CHECK(std::ranges::any_of(report.checks({}), [](const Check& check) {
    return check.severity == Severity::hint && check.text.starts_with("vmfence: fence_lpar can report a running");
  }));
  CHECK(findings(facts, check_cluster).empty());
  facts.view->effective.properties["power-state-check"] = "true";
  CHECK_THAT(findings(facts, check_cluster).at(0), Catch::EndsWith("duet property unset power-state-check"));
}

TEST_CASE("cluster: files that differ", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts->corosync_conf_sha256 = std::string(64, 'c');
  facts.machines[1].facts->examined->fence_key_sha256 = std::string(64, 'd');
  const auto lines = findings(facts, check_cluster);
  REQUIRE(lines.size() >= 2);
  CHECK(lines[0] == "corosync  ERROR corosync.conf differs between the nodes / duet cluster sync");
  CHECK_THAT(lines,
             Catch::VectorContains(std::string{
                 "fence  ERROR key differs: server1 bbbbbbbb…, server4 dddddddd… (SHA-256 of "
                 "/etc/cluster/fence_xvm.key) / on the node with the correct key: duet stonith key distribute"}));
  facts.machines[1].facts->examined->fence_key_sha256.clear();
  CHECK_THAT(findings(facts, check_cluster),
             Catch::VectorContains(
                 std::string{"fence server4 ERROR there is no usable /etc/cluster/fence_xvm.key / on the other "
                             "node: duet stonith key distribute"}));
}

TEST_CASE("cluster: the fence key matters for the devices that read it", "[doctor]") {
  const auto misses_key = [](Attributes parameters) {
    Facts facts = healthy_pair();
    facts.machines[1].facts->examined->fence_key_sha256.clear();
    FenceDevice& device = facts.view->effective.devices.at(0);
    device.agent = "fence_virt";
    device.parameters.merge(parameters);
    return std::ranges::any_of(findings(facts, check_cluster),
                               [](const std::string& line) { return line.find("no usable") != std::string::npos; });
  };
  CHECK(misses_key({{"ipaddr", "192.0.2.1"}}));
  CHECK_FALSE(misses_key({{"ipaddr", "192.0.2.1"}, {"key_file", "/etc/fence_virt.key"}}));
  CHECK_FALSE(misses_key({{"serial_device", "/dev/ttyS1"}}));
}

TEST_CASE("cluster: a mistyped option has no effect, which nobody else says", "[doctor]") {
  Facts facts = healthy_pair();
  facts.corosync_conf += "totem {\ntokn: 1000\n}\n";
  CHECK(findings(facts, check_cluster) ==
        Lines{"corosync  WARNING corosync.conf line 13: corosync has no option 'totem.tokn' and ignores it / did you "
              "mean 'token'?"});
}

TEST_CASE("cluster: files that corosync's test rejects, and a comment behind a value", "[doctor]") {
  Facts facts = healthy_pair();
  SECTION("the test") {
    std::vector<UnitFact>& units = facts.machines[1].facts->examined->units;
    const auto corosync = std::ranges::find(units, "corosync.service", &UnitFact::name);
    REQUIRE(corosync != units.end());
    corosync->complaint = "Nodeid 1 appears twice";
    const auto lines = findings(facts, check_cluster);
    REQUIRE(lines.size() == 1);
    CHECK_THAT(lines[0], Catch::StartsWith("corosync server4 ERROR corosync would not start: Nodeid 1 appears twice"));
  }
  SECTION("the comment") {
    facts.corosync_conf += "quorum {\nprovider: corosync_votequorum # ours\n}\n";
    const auto lines = findings(facts, check_cluster);
    REQUIRE(lines.size() == 1);
    CHECK_THAT(lines[0], Catch::Contains("takes the comment as part of the value of 'quorum.provider'"));
  }
}

TEST_CASE("cluster: what corosync.conf lacks, and a machine without duetd", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view.reset();
  facts.corosync_conf = "nodelist {\nnode {\nring0_addr: 192.168.122.11\n}\n}\n";
  const auto lines = findings(facts, check_cluster);
  REQUIRE(lines.size() == 2);
  CHECK_THAT(lines[0], Catch::StartsWith("corosync  ERROR two_node is not set"));
  CHECK_THAT(lines[1], Catch::StartsWith("corosync  WARNING duetd is not running here"));
  facts.corosync_conf += "quorum {\ndevice {\nmodel: net\n}\n}\n";  // excludes two_node
  CHECK(findings(facts, check_cluster) == Lines{lines[1]});
  facts.corosync_conf.clear();
  CHECK(findings(facts, check_cluster) == Lines{"corosync  WARNING this machine is not in a cluster / duet init NAME "
                                                "PEER --token=CODE, with the code of 'duet token' on PEER"});
}

TEST_CASE("cluster: what a member cannot do is an error, and what it soon cannot a warning", "[doctor]") {
  Facts facts = healthy_pair();
  NodeState& peer = facts.view->state.nodes[NodeId{2}];
  peer.fitness.impairments = {{Ability::start, "/run is nearly full", true, Shortage::space},
                              {Ability::store, "/var/lib/duet is full", false, Shortage::space}};
  CHECK(findings(facts, check_cluster).empty());
  peer.membership = Membership::joined;
  const Lines found = findings(facts, check_cluster);
  REQUIRE(found.size() == 2);
  CHECK_THAT(found[0], Catch::StartsWith("system server4 WARNING") && Catch::Contains("/run is nearly full"));
  CHECK_THAT(found[1], Catch::StartsWith("system server4 ERROR") && Catch::Contains("/var/lib/duet is full"));
}

TEST_CASE("cluster: a missing fence device is one finding", "[doctor]") {
  Facts facts = healthy_pair();
  facts.view->effective.devices.clear();
  CHECK(findings(facts, check_cluster) == Lines{"fence  ERROR Resource start-up disabled since no STONITH resources "
                                                "have been defined / duet stonith create --help"});
}

}  // namespace duet::doctor

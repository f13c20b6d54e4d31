// SPDX-License-Identifier: Apache-2.0
// Names, clocks, space and versions of two machines.
#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("machines: nothing is said of healthy ones", "[doctor]") {
  CHECK(findings(healthy_pair(), check_machines).empty());
}

TEST_CASE("machines: names", "[doctor]") {
  Facts facts = healthy_pair();
  NodeFacts& four = *facts.machines[1].facts;
  four.names[1] = {"server4", {"127.0.1.1"}, "/etc/hosts line 2"};
  CHECK(findings(facts, check_machines).empty());
  facts.corosync_conf = "nodelist {\nnode {\nnodeid: 2\nring0_addr: server4\n}\n}\n";
  CHECK(findings(facts, check_machines) ==
        Lines{"names server4 WARNING 'server4' resolves to 127.0.1.1 (/etc/hosts line 2) / remove the line"});
  four.cluster.clear();
  CHECK(findings(facts, check_machines).empty());
  four.names[0] = {"server1", {"127.0.1.1"}, "/etc/hosts line 2"};
  CHECK(findings(facts, check_machines) == Lines{"names server4 ERROR 'server1' resolves to 127.0.1.1 (/etc/hosts line "
                                                 "2) / remove the line or set addr= in cluster setup"});
  four.names = {{"server1", {"10.0.0.1"}, ""}, {"server4", {}, ""}};
  CHECK(findings(facts, check_machines) ==
        Lines{"names server4 ERROR 'server1' resolves to 10.0.0.1, which server1 does not have / correct /etc/hosts or "
              "DNS",
              "names server4 WARNING 'server4' cannot be resolved / add it to /etc/hosts or DNS"});
}

TEST_CASE("machines: clocks, space, versions", "[doctor]") {
  Facts facts = healthy_pair();
  NodeFacts& four = *facts.machines[1].facts;
  four.unix_ms -= 7'000;
  four.free_bytes = std::uint64_t{100} << 20U;
  four.version = "1.1.0";
  CHECK(findings(facts, check_machines) ==
        Lines{"clock  WARNING the clocks are 7 s apart: the nodes' log timestamps are not comparable / on both: "
              "timedatectl "
              "set-ntp true",
              "system server4 WARNING 100 MiB free for configuration and state / df -h /var/lib /etc",
              "system  WARNING server1 has duet 1.0.0, server4 has 1.1.0 / install the newer version on both, one node "
              "at a time"});
  four.unix_ms -= 60'000;
  four.free_bytes = 1;
  const auto worse = findings(facts, check_machines);
  REQUIRE(worse.size() == 3);
  CHECK_THAT(worse[0], Catch::StartsWith("clock  ERROR"));
  CHECK_THAT(worse[1], Catch::StartsWith("system server4 ERROR 0 MiB"));
}

TEST_CASE("machines: one that does not answer", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts = fail(Errc::timeout, "server4 does not answer", "packets are dropped", "open the port");
  CHECK(findings(facts, check_machines) ==
        Lines{"firewall server4 ERROR server4 does not answer: packets are dropped / open the port"});
}

TEST_CASE("machines: the firewall is not blamed for a link that is down", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts = fail(Errc::timeout, "no answer", "its firewall", "open the port");
  facts.view->links_down = {{NodeId{2}, 0, "a", "b"}};
  CHECK(findings(facts, check_machines) ==
        Lines{"network server4 ERROR no answer: corosync's link 0 is down too / repair the network between a and b"});
  facts.view->links_down[0].link = 1;
  CHECK_THAT(findings(facts, check_machines).at(0), Catch::StartsWith("firewall"));
}

TEST_CASE("machines: a version below the floor is an error", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts->version = "0.5.0";
  CHECK(findings(facts, check_machines) ==
        Lines{"system  ERROR server1 has duet 1.0.0, server4 has 0.5.0: these versions form no cluster / on server4: "
              "upgrade to 0.6.0 first"});
  facts.machines[1].facts->version = "0.6.0";
  CHECK_THAT(findings(facts, check_machines).at(0), Catch::StartsWith("system  WARNING"));
}

TEST_CASE("machines: of a lost node that does not answer, nothing else is claimed", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts = fail(Errc::timeout, "no answer", "its firewall", "open the port");
  NodeState& lost = facts.view->state.nodes[NodeId{2}];
  lost.incarnation.boot = BootId{"b4"};
  lost.in_corosync = false;
  lost.unclean = true;
  CHECK_THAT(findings(facts, check_machines).at(0), Catch::Contains("may be off") && !Catch::Contains("firewall"));
  CHECK_THAT(findings(facts, check_cluster).at(0), Catch::Contains("cannot be asked"));
}

TEST_CASE("machines: corosync's membership says nothing about a node that is known to be lost", "[doctor]") {
  Facts facts = healthy_pair();
  facts.machines[1].facts =
      std::unexpected{Error{Errc::timeout, "no answer", "off or cut off", "", MessageId::connection_timed_out}};
  NodeState& node = facts.view->state.nodes[NodeId{2}];
  node.in_corosync = true;
  CHECK_THAT(findings(facts, check_machines).at(0), Catch::Contains("corosync reaches it"));
  node.unclean = true;
  CHECK_THAT(findings(facts, check_machines).at(0), Catch::Contains("off or cut off"));
}

}  // namespace duet::doctor

// SPDX-License-Identifier: Apache-2.0
// The ports that a node needs, against the zones of its firewalld.
#include "core/doctor/firewall.hpp"

#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

namespace {

const std::vector<firewall::PortRange> cluster_ports{{"udp", 5405, 5412}, {"tcp", 2224, 2224}, {"tcp", 1229, 1229}};

Lines closed_ports(const Facts& pair, const Firewall& firewall) {
  return findings(
      pair, [&](const Facts& facts, Report& report) { check_firewall(facts, facts.machines[0], firewall, report); });
}

std::string closed_port(const std::string& port, const std::string& option) {
  return "firewall server1 WARNING firewalld's zone public does not open " + port +
         " / firewall-cmd --permanent --zone=public " + option + " && firewall-cmd --reload";
}

}  // namespace

TEST_CASE("firewall: only ports in use are demanded, by service or else by number", "[doctor]") {
  Facts facts = healthy_pair();
  Firewall firewall{{{"public", {}, false, cluster_ports}}, "public", {}};
  CHECK(closed_ports(facts, firewall).empty());

  facts.view->effective.devices[0].parameters["notice"] = "yes";
  facts.view->effective.devices[0].parameters["callback_port"] = "1300";
  facts.corosync_conf =
      "totem {\ninterface {\nlinknumber: 1\nmcastport: 6000\n}\n}\n"
      "nodelist {\nnode {\nring0_addr: 10.0.0.1\nring1_addr: 10.0.1.1\n}\n}\n";
  firewall.web_ports = {9664};
  facts.view->effective.primitives.push_back({"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {}});
  CHECK(closed_ports(facts, firewall) ==
        Lines{closed_port("tcp 1300 for the fence host's callback", "--add-port=1300/tcp"),
              closed_port("tcp 9664 for the status page", "--add-service=duet-webd"),
              closed_port("tcp 21064 for DLM", "--add-port=21064/tcp"),
              closed_port("udp 1229 for the fence host's notices", "--add-service=duet"),
              closed_port("udp 6000 for corosync", "--add-port=6000/udp")});
}

TEST_CASE("firewall: a zone counts if the other node's packets can reach it", "[doctor]") {
  Facts facts = healthy_pair();
  for (Machine& machine : facts.machines) machine.facts->addresses.push_back({"docker0", "172.17.0.1/16", 1500});
  Firewall firewall{{{"public"}, {"other", {"docker0"}, false, cluster_ports}}, "public", {}};
  CHECK(closed_ports(facts, firewall).size() == 3);
  firewall.zones[1].has_sources = true;
  CHECK(closed_ports(facts, firewall).empty());
  firewall.zones[1] = {"other", {"enp1s0"}, false, cluster_ports};
  CHECK(closed_ports(facts, firewall).empty());
}

TEST_CASE("firewall: a port that was opened without --permanent is named", "[doctor]") {
  Firewall firewall{{{"public", {}, false, cluster_ports, cluster_ports}}, "public", {}};
  CHECK(closed_ports(healthy_pair(), firewall).empty());
  firewall.zones[0].permanently_open->pop_back();
  const Lines found = closed_ports(healthy_pair(), firewall);
  REQUIRE(found.size() == 1);
  CHECK_THAT(found[0], Catch::Contains("tcp 1229 for the fence host's callback only until") &&
                           Catch::Contains("--permanent --zone=public --add-service=duet"));
}

}  // namespace duet::doctor

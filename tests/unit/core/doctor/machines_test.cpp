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
  CHECK(findings(facts, check_machines) ==
        Lines{"names server4 WARNING 'server4' resolves to 127.0.1.1 (/etc/hosts line 2) / remove the line"});
  four.cluster.clear();
  CHECK(findings(facts, check_machines) == Lines{"names server4 ERROR 'server4' resolves to 127.0.1.1 (/etc/hosts line "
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

}  // namespace duet::doctor

// SPDX-License-Identifier: Apache-2.0
// The hints for words of other programs, and for words in the wrong place.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("slips: the error names what was meant, and nothing changes", "[cli][messages]") {
  const std::map<std::string, std::string> hints{
      {"move hagroup", "'resource move'"},
      {"standby server1", "'node standby'"},
      {"failover", "'resource move'"},
      {"logs", "'events'"},
      {"backup", "'config backup'"},
      {"cleanup", "'resource cleanup'"},
      {"group add g VIP", "'resource group'"},
      {"resource start VIP", "'resource enable'"},
      {"resource stop VIP", "'resource disable'"},
      {"stop haproxy", "did you mean 'resource disable'?"},
      {"start haproxy", "did you mean 'resource enable'?"},
      {"stop cluster", "'cluster stop'"},
      {"stop --all", "'cluster stop'"},
      {"stonith add f fence_xvm", "'stonith create'"},
      {"node online server1", "'node unstandby'"},
      {"node list", "'status nodes'"},
      {"status --json", "'--output-format=json'"},
      {"status --format=json", "'--output-format=json'"},
      {"cluster stop all", "'--all'"},
      {"cluster start all", "'--all'"},
      {"node standby all", "'--all'"},
      {"resource update VIP netmask=24", "'cidr_netmask'"},
      {"resource update VIP interface=eth0", "'nic'"},
      {"resource update VIP ip=192.168.122.9/24", "'ip=192.168.122.9 cidr_netmask=24'"},
      {"resource move vip", "'VIP'"},
      {"why vip", "'VIP'"},
      {"property set resource-stickiness=100", "duet resource defaults update resource-stickiness=100"},
      {"property set maintenance=true", "'maintenance-mode'"},
      {"resource update haproxy check-url=http://localhost/", "'meta check-url=http://localhost/'"},
      {"resource update haproxy interval=5s", "'op monitor interval=5s'"}};
  for (const auto& hint : hints) {
    CAPTURE(hint.first);
    FakeDaemon daemon;
    daemon.view = tutorial_view();
    const Printed refused = duet(daemon, hint.first);
    CHECK(refused.code != 0);
    CHECK_THAT(refused.err, Catch::Contains(hint.second));
    CHECK(daemon.requests.empty());
    CHECK(daemon.admind.requests.empty());
  }
}

}  // namespace duet::cli::test

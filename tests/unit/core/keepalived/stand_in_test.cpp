// SPDX-License-Identifier: Apache-2.0
// The configuration with which keepalived holds its election beside addresses that are in use.
#include "core/keepalived/stand_in.hpp"

#include "tests/catch.hpp"

namespace duet::keepalived {

TEST_CASE("stand-in: the election keeps the scripts that decide, and has nothing that acts", "[keepalived]") {
  const std::vector<File> files{{"/k/keepalived.conf", R"(
vrrp_script up { script "/bin/true" }
vrrp_sync_group both { group { four }
  notify /bin/note }
vrrp_instance four {
  state MASTER
  interface eth0
  virtual_router_id 51
  @a priority 101
  nopreempt
  track_script { up }
  virtual_ipaddress { 10.0.0.1/24 }
  virtual_ipaddress_excluded { 10.0.0.2/24 }
  virtual_routes { 10.9.0.0/24 via 10.0.0.9 }
  notify_master /bin/note
  smtp_alert
}
include /k/six.conf)"},
                                {"/k/six.conf",
                                 "vrrp_instance six {\ninterface eth0\nvirtual_router_id 255\nadvert_int 3\n"
                                 "virtual_ipaddress {\nfd00::1/64\n}\n}",
                                 "/k/six.conf"}};
  const auto has = [](const net::IpAddress& ip) { return ip.to_string() == "10.0.0.2"; };
  const Election election = plan_election(read_conf(files, "a").value(), has).value();
  CHECK(election.text ==
        "vrrp_script up {\nscript \"/bin/true\"\n}\n"
        "vrrp_sync_group both {\ngroup {\nfour\n}\n}\n"
        "vrrp_instance four {\ninterface eth0\nvirtual_router_id 51\ntrack_script {\nup\n}\n"
        "priority 254\nvirtual_ipaddress {\n169.254.255.50\n}\n}\n"
        "vrrp_instance six {\ninterface eth0\nvirtual_router_id 255\nadvert_int 3\n"
        "priority 1\nvirtual_ipaddress {\nfe80::d0e7:ff\n}\n}\n");
  REQUIRE(election.stand_ins.size() == 2);
  CHECK((election.stand_ins[0].is_won && !election.stand_ins[1].is_won));
  CHECK(election.length == 12s);
}

}  // namespace duet::keepalived

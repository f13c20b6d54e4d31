// SPDX-License-Identifier: Apache-2.0
// What the kernel's answer proves. The test only reads, and relies on the loopback address and its route.
#include "daemon/execd/runs/kernel_probe.hpp"

#include "tests/catch.hpp"

TEST_CASE("kernel probe: only a plain address or route can be proven gone", "[execd]") {
  const auto gone = [](const char* agent, const duet::Attributes& parameters) {
    return duet::execd::is_gone_from_kernel(*duet::AgentRef::parse(agent), parameters);
  };
  CHECK(gone("ocf:heartbeat:IPaddr2", {{"ip", "203.0.113.77"}}));
  CHECK(gone("ocf:heartbeat:IPv6addr", {{"ipv6addr", "2001:db8::77"}}));
  CHECK_FALSE(gone("ocf:duet:IPaddr2", {{"ip", "127.0.0.1"}, {"nic", "absent0"}}));
  CHECK_FALSE(gone("ocf:heartbeat:IPaddr", {{"ip", "www.example.org"}}));
  CHECK_FALSE(gone("ocf:heartbeat:IPaddr2", {{"ip", "203.0.113.77"}, {"network_namespace", "web"}}));
  CHECK_FALSE(gone("ocf:site:IPaddr2", {{"ip", "203.0.113.77"}}));
  CHECK_FALSE(gone("ocf:heartbeat:portblock", {{"ip", "203.0.113.77"}}));

  CHECK(gone("ocf:heartbeat:Route", {{"destination", "203.0.113.64/29"}}));
  CHECK_FALSE(gone("ocf:heartbeat:Route", {{"destination", "127.0.0.0/8"}, {"device", "absent0"}}));
  CHECK_FALSE(gone("ocf:heartbeat:Route", {{"destination", "127.0.0.1"}, {"gateway", "203.0.113.1"}}));
  CHECK_FALSE(gone("ocf:heartbeat:Route", {{"destination", "203.0.113/24"}}));
}

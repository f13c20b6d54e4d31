// SPDX-License-Identifier: Apache-2.0
// Which address and interface a resource waits for.
#include "core/model/config/network_need.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("network need: each kind of address and route names its address and interface", "[model]") {
  const auto need_of = [](const char* type, const Attributes& parameters) {
    const auto need = network_need({"ocf", "heartbeat", type}, parameters);
    return need ? need->address + " on " + need->interface : "none";
  };
  CHECK(need_of("IPaddr2", {{"ip", "192.0.2.5"}}) == "192.0.2.5 on ");
  CHECK(need_of("IPaddr2", {{"ip", "192.0.2.5/24"}, {"nic", "eth0:web"}}) == "192.0.2.5 on eth0");
  CHECK(need_of("IPv6addr", {{"ipv6addr", "2001:db8::5"}, {"nic", "eth1"}}) == "2001:db8::5 on eth1");
  CHECK(need_of("Route", {{"destination", "default"}, {"gateway", "192.0.2.1"}}) == "192.0.2.1 on ");
  CHECK(need_of("Route", {{"destination", "default"}, {"device", "eth1"}}) == " on eth1");
  CHECK(need_of("OwnAddress", {{"ip", "192.0.2.5"}, {"nic", "eth0"}}) == "192.0.2.5 on eth0");
  CHECK(need_of("Dummy", {{"nic", "eth0"}}) == "none");
}

}  // namespace duet::test

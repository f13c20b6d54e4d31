// SPDX-License-Identifier: Apache-2.0
// What a node concludes from its interfaces; a real cable is pulled in tests/e2e/diagnosis/test_links_and_stalls.py.
#include "daemon/duetd/own_network.hpp"

#include "daemon/duetd/reader_view.hpp"
#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("own network: a node is cut off only without any link, and an address needs its own interface", "[duetd]") {
  using Texts = std::vector<std::string>;
  ClusterView view;
  view.self = NodeId{1};
  view.node_name = "a";
  view.effective.nodes = {{view.self, "a", {}}};
  Primitive& address = view.effective.primitives.emplace_back();
  address.id = "VIP";
  address.agent = {"ocf", "heartbeat", "IPaddr2"};
  address.parameters = {{"ip", "192.0.2.100"}};
  view.state.resources["VIP"].on[view.self].activity = Activity::running;
  net::Network network{{{1, "eth0", true, true}, {2, "eth1", true, true}}, {}};
  for (const auto& [index, text] : {std::pair{1, "192.0.2.1"}, {1, "192.0.2.100"}, {2, "2001:db8::1"}})
    network.addresses.push_back({index, net::IpAddress::parse(text).value()});
  const auto for_readers = [&] {
    view.warnings = own_network_findings(network, {"192.0.2.1", "2001:db8::1"}, view);
    Texts texts;
    for (const Finding& one : reader_view(view).warnings) texts.push_back(one.text);
    return texts;
  };
  CHECK(for_readers().empty());
  network.links[0].carrier = false;
  CHECK(for_readers() == Texts{"VIP does not answer on a: the interface eth0 has no carrier"});
  address.meta = {{"check-carrier", "false"}};
  CHECK(for_readers().empty());
  network.addresses.pop_back();
  CHECK(for_readers() == Texts{"a is cut off from the other node: the interface eth0 has no carrier; "
                               "no interface has its address 2001:db8::1"});
  network = {};
  CHECK(for_readers().empty());
}

}  // namespace duet::test

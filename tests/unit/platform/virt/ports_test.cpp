// SPDX-License-Identifier: Apache-2.0
// A domain is unplugged only if none of its ports can carry a request.
#include "platform/virt/ports.hpp"

#include "tests/catch.hpp"

namespace duet::virt {

TEST_CASE("ports: every port must be known to be down", "[virt]") {
  const auto unplugged = [](const std::string& devices) {
    return all_ports_down("<disk><target dev='vda'/></disk>" + devices,
                          [](const std::string& name) { return name == "vnet0"; });
  };
  const auto port = [](const std::string& inside) { return "<interface type='bridge'>" + inside + "</interface>"; };
  const std::string down = port("<target dev='vnet0'/>");
  CHECK(unplugged(down));
  CHECK(unplugged(down + port("<target dev='vnet1'/><link state='down'/>")));
  CHECK_FALSE(unplugged(down + port("<target dev='vnet1'/>")));
  CHECK_FALSE(unplugged(port("") + down));
  CHECK_FALSE(unplugged(down + "<hostdev mode='subsystem' type='pci'/>"));
  CHECK_FALSE(unplugged(""));
  CHECK_FALSE(is_link_down("no-such-device"));
}

}  // namespace duet::virt

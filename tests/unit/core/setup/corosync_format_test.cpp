// SPDX-License-Identifier: Apache-2.0
// Files that can be parsed, but that corosync 3 cannot use.
#include "core/setup/corosync_format.hpp"

#include "tests/catch.hpp"

namespace duet::setup {

TEST_CASE("corosync format: an empty file and one of corosync 1 are named", "[setup]") {
  const auto flaw_of = [](const std::string& content) {
    const auto usable = check_conf_format(read_conf(content).value());
    return usable ? "" : usable.error().what;
  };
  CHECK(flaw_of("# nothing\ntotem {\n}\n") == "corosync.conf is empty");
  const std::string multicast = "totem {\ninterface {\nbindnetaddr: 192.0.2.0\n}\n}\n";
  CHECK(flaw_of(multicast) == "corosync.conf is in the format of corosync 1");
  CHECK(flaw_of(multicast + "nodelist {\nnode {\nring0_addr: 192.0.2.1\n}\n}\n").empty());
}

}  // namespace duet::setup

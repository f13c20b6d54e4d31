// SPDX-License-Identifier: Apache-2.0
// Names of corosync's nodes.
#include "platform/corosync/cluster_info.hpp"

#include <unistd.h>

#include <array>
#include <sstream>

#include "tests/catch.hpp"

namespace duet::corosync {

TEST_CASE("cluster info: only an address that is a host name can be a node's name", "[corosync]") {
  CHECK(node_name("server1", "fd00::1") == "server1");
  CHECK(node_name(std::nullopt, "server1") == "server1");
  CHECK(node_name(std::nullopt, "10.0.0.1").empty());
  CHECK(node_name(std::nullopt, "fd00::1").empty());
}

TEST_CASE("cluster info: the hosts file names an address however it is spelt", "[corosync]") {
  const auto name_of = [](const std::string& address) {
    std::istringstream hosts{"# 10.0.0.4 old\n10.0.0.44 other\n10.0.0.4\tserver4 alias\r\nFD00:0::4 six # comment\n"};
    return name_in_hosts(hosts, address);
  };
  CHECK(name_of("10.0.0.4") == "server4");
  CHECK(name_of("fd00::4") == "six");
  CHECK(name_of("10.0.0.5").empty());
}

TEST_CASE("cluster info: the host name at an own address is that of this machine", "[corosync]") {
  std::array<char, 256> own{};
  REQUIRE(gethostname(own.data(), own.size() - 1) == 0);
  CHECK(host_name_at("127.0.0.1") == own.data());
  CHECK(host_name_at("server1").empty());
}

}  // namespace duet::corosync

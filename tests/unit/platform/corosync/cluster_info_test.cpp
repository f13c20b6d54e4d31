// SPDX-License-Identifier: Apache-2.0
// Names of corosync's nodes.
#include "platform/corosync/cluster_info.hpp"

#include <unistd.h>

#include <array>

#include "tests/catch.hpp"

namespace duet::corosync {

TEST_CASE("cluster info: only an address that is a host name can be a node's name", "[corosync]") {
  CHECK(node_name("server1", "fd00::1") == "server1");
  CHECK(node_name(std::nullopt, "server1") == "server1");
  CHECK(node_name(std::nullopt, "10.0.0.1").empty());
  CHECK(node_name(std::nullopt, "fd00::1").empty());
}

TEST_CASE("cluster info: the host name at an own address is that of this machine", "[corosync]") {
  std::array<char, 256> own{};
  REQUIRE(gethostname(own.data(), own.size() - 1) == 0);
  CHECK(host_name_at("127.0.0.1") == own.data());
  CHECK(host_name_at("server1").empty());
}

}  // namespace duet::corosync

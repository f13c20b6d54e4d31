// SPDX-License-Identifier: Apache-2.0
// Networks of interfaces.
#include "core/setup/network.hpp"

#include "tests/catch.hpp"

namespace duet::setup {

TEST_CASE("network: an address is in the network of an interface by its first bits", "[setup]") {
  struct Row {
    const char* address;
    const char* network;
    bool inside;
  };
  const auto row = GENERATE(values<Row>({
      {"192.168.122.14", "192.168.122.11/24", true},
      {"192.168.123.14", "192.168.122.11/24", false},
      {"192.168.123.14", "192.168.122.11/23", true},
      {"10.0.0.130", "10.0.0.1/25", false},
      {"8.8.8.8", "10.0.0.1/0", true},
      {"10.0.0.2", "10.0.0.1", false},
      {"fd00::2", "fd00::1/64", true},
      {"fd00:0:0:1::2", "fd00::1/64", false},
      {"::", "0.0.0.0/0", false},
  }));
  CAPTURE(row.address, row.network);
  CHECK(in_network(*net::parse_address(row.address), *parse_interface_address(row.network)) == row.inside);
}

TEST_CASE("network: what is no address of an interface", "[setup]") {
  for (const char* text : {"", "x/24", "10.0.0.1/33", "10.0.0.1/", "10.0.0.1/2 ", "fd00::1/129"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_interface_address(text));
  }
  CHECK(is_reachable_kind(*net::parse_address("10.0.0.1")));
  for (const char* text : {"127.0.1.1", "fe80::1", "225.0.0.12", "0.0.0.0"}) {
    CHECK_FALSE(is_reachable_kind(*net::parse_address(text)));
  }
}

}  // namespace duet::setup

// SPDX-License-Identifier: Apache-2.0
// Where duet-admind listens.
#include "daemon/admind/transport/listening.hpp"

#include "tests/catch.hpp"

using namespace duet;
using admind::where_to_listen;

namespace {

net::Address address(int link, const char* text, unsigned prefix) {
  net::Address out;
  out.link_index = link;
  out.address = net::IpAddress::parse(text).value();
  out.prefix = prefix;
  return out;
}

net::Network network() {
  net::Network out;
  out.links = {{.index = 1, .name = "lo", .up = true, .loopback = true},
               {.index = 2, .name = "eth0", .up = true},
               {.index = 3, .name = "eth1", .up = true},
               {.index = 4, .name = "eth2", .up = false}};
  out.addresses = {address(1, "127.0.0.1", 8), address(2, "192.0.2.1", 24), address(2, "fe80::1", 64),
                   address(3, "203.0.113.1", 24), address(4, "198.51.100.1", 24)};
  return out;
}

std::string text_of(const std::vector<tls::Endpoint>& endpoints) {
  std::string text;
  for (const tls::Endpoint& endpoint : endpoints) text += endpoint.to_string() + ' ';
  return text;
}

const char* const listening_conf = R"(totem {
    cluster_name: c
}
nodelist {
    node {
        ring0_addr: 192.0.2.1
        name: server1
        nodeid: 1
    }
    node {
        ring0_addr: 192.0.2.4
        name: server4
        nodeid: 2
    }
}
)";

}  // namespace

TEST_CASE("listening: without a cluster on each address that others can reach", "[admind]") {
  CHECK(text_of(where_to_listen(network(), "", {})) == "192.0.2.1:2224 203.0.113.1:2224 ");
}

TEST_CASE("listening: in a cluster on its addresses only", "[admind]") {
  CHECK(text_of(where_to_listen(network(), listening_conf, {})) == "192.0.2.1:2224 ");
}

TEST_CASE("listening: as configured, whatever there is", "[admind]") {
  CHECK(text_of(where_to_listen(network(), listening_conf, {2225, {"203.0.113.1"}})) == "203.0.113.1:2225 ");
}

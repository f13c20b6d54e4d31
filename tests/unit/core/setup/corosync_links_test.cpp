// SPDX-License-Identifier: Apache-2.0
// Adding, removing and changing links, all or nothing.
#include "core/setup/corosync_links.hpp"

#include "tests/unit/core/setup/sample.hpp"

namespace duet::setup {

TEST_CASE("corosync_links: a link is added with the lowest free number and its options", "[setup]") {
  auto conf = sample();
  const auto number = add_link(conf, {{"server1", "10.8.0.11"}, {"server4", "10.8.0.14"}}, {{"link_priority", "5"}});
  REQUIRE(number);
  CHECK(*number == 2);
  CHECK(nodes_of(conf)[1].addresses.at(2) == "10.8.0.14");
  const auto interfaces = find_sections(conf, "totem.interface");
  REQUIRE(interfaces.size() == 2);
  CHECK(*find_option(*interfaces[1], "linknumber") == "2");
  CHECK(*find_option(*interfaces[1], "knet_link_priority") == "5");
  REQUIRE(remove_links(conf, {2}));
  CHECK(conf == sample());
}

TEST_CASE("corosync_links: what cannot be a link is refused and changes nothing", "[setup]") {
  struct Row {
    const char* name;
    LinkAddresses addresses;
    OptionPairs options;
    const char* says;
  };
  const auto row = GENERATE(values<Row>({
      {"one node only", {{"server1", "10.8.0.11"}}, {}, "no address for server4"},
      {"none", {}, {}, "address for each node"},
      {"twice", {{"server1", "10.9.0.11"}, {"server4", "10.8.0.14"}}, {}, "10.9.0.11 is used twice"},
      {"loopback", {{"server1", "127.0.1.1"}, {"server4", "10.8.0.14"}}, {}, "cannot be the address of server1"},
      {"families", {{"server1", "fd00::1"}, {"server4", "10.8.0.14"}}, {}, "IPv4 and an IPv6"},
      {"unknown node", {{"server2", "10.8.0.11"}, {"server4", "10.8.0.14"}}, {}, "did you mean 'server1'?"},
      {"option", {{"server1", "10.8.0.11"}, {"server4", "10.8.0.14"}}, {{"prio", "1"}}, "not an option of link"},
      {"taken", {{"server1", "10.8.0.11"}, {"server4", "10.8.0.14"}}, {{"linknumber", "1"}}, "link 1 exists"},
      {"too high", {{"server1", "10.8.0.11"}, {"server4", "10.8.0.14"}}, {{"linknumber", "8"}}, "0 to 7"},
  }));
  CAPTURE(row.name);
  auto conf = sample();
  const auto number = add_link(conf, row.addresses, row.options);
  REQUIRE(!number);
  CHECK_THAT(number.error().what + number.error().why + number.error().fix, Catch::Contains(row.says));
  CHECK(conf == sample());
}

TEST_CASE("corosync_links: eight at most, one at least, only knet has several", "[setup]") {
  auto conf = sample();
  for (int i = 2; i < 8; ++i) {
    const std::string net = "10.1." + std::to_string(i);
    REQUIRE(add_link(conf, {{"server1", net + ".1"}, {"server4", net + ".4"}}, {}));
  }
  CHECK(add_link(conf, {{"server1", "10.2.0.1"}, {"server4", "10.2.0.4"}}, {}).error().code == Errc::limit);
  REQUIRE(remove_links(conf, {0, 2, 3, 4, 5, 6, 7}));
  CHECK(nodes_of(conf)[0].addresses == std::map<unsigned, std::string>{{1, "10.9.0.11"}});
  CHECK(remove_links(conf, {1}).error().code == Errc::refused);
  CHECK(remove_links(conf, {5}).error().code == Errc::not_found);
  set_option(conf, "totem.transport", "udpu");
  CHECK(add_link(conf, {{"server1", "10.2.0.1"}, {"server4", "10.2.0.4"}}, {}).error().code == Errc::refused);
}

TEST_CASE("corosync_links: no link gets a ping_timeout that knet refuses", "[setup]") {
  auto conf = sample();
  CHECK_FALSE(update_link(conf, 1, {}, {{"ping_timeout", "199"}}));
  CHECK(update_link(conf, 1, {}, {{"ping_timeout", "200"}}));
}

TEST_CASE("corosync_links: an update changes what it names", "[setup]") {
  auto conf = sample();
  REQUIRE(update_link(conf, 1, {{"server4", "10.9.0.44"}}, {{"link_priority", ""}, {"ping_timeout", "900"}}));
  CHECK(nodes_of(conf)[0].addresses.at(1) == "10.9.0.11");
  CHECK(nodes_of(conf)[1].addresses.at(1) == "10.9.0.44");
  CHECK(find_option(conf, "totem.interface.knet_link_priority") == nullptr);
  CHECK(*find_option(conf, "totem.interface.knet_ping_timeout") == "900");
  CHECK(update_link(conf, 1, {{"server4", "10.9.0.44"}}, {}).error().code == Errc::unchanged);
  CHECK(update_link(conf, 4, {{"server4", "10.9.0.44"}}, {}).error().code == Errc::not_found);
}

}  // namespace duet::setup

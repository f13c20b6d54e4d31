// SPDX-License-Identifier: Apache-2.0
// Which addresses the links of a new cluster get.
#include "core/setup/set_up_addresses.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/setup/machines.hpp"

namespace duet::setup {

namespace {

std::string told(const LinkPlan& plan) {
  std::string text;
  for (const Error& error : plan.errors) text += error.what + " / " + error.why + " / " + error.fix + "\n";
  return text;
}

}  // namespace

TEST_CASE("set_up_addresses: by name, and the line that pcs prints", "[setup]") {
  const auto plan = plan_links(wanted_cluster(), fresh_machines());
  CHECK(told(plan).empty());
  CHECK(plan.addresses == std::vector<std::vector<std::string>>{{"192.168.122.11"}, {"192.168.122.14"}});
  REQUIRE(plan.notes.size() == 2);
  CHECK(plan.notes[0] == "No addresses specified for host 'server1', using '192.168.122.11'");
}

TEST_CASE("set_up_addresses: 127.0.1.1 of Debian's installer does no harm if there is another way to know", "[setup]") {
  auto nodes = fresh_machines();
  nodes[1].facts->names[1] = {"server4", {"127.0.1.1"}, "/etc/hosts line 2"};
  SECTION("the other node knows") {}
  SECTION("it answers there") {
    nodes[0].facts->names.clear();
    nodes[0].reached_by = {"192.168.122.11"};
    nodes[1].reached_by = {"192.168.122.14"};
  }
  const auto plan = plan_links(wanted_cluster(), nodes);
  CHECK(told(plan).empty());
  CHECK(plan.addresses[1] == std::vector<std::string>{"192.168.122.14"});
}

TEST_CASE("set_up_addresses: names that cannot carry a link", "[setup][E10]") {
  auto nodes = fresh_machines();
  nodes[0].facts->names.pop_back();
  SECTION("127.0.1.1") {
    nodes[1].facts->names[1] = {"server4", {"127.0.1.1"}, "/etc/hosts line 2"};
    CHECK(told(plan_links(wanted_cluster(), nodes)) ==
          "'server4' is 127.0.1.1 on server4 itself (/etc/hosts line 2) / the cluster link would talk to itself / "
          "remove that line, or: duet cluster setup TestCluster server1 server4 addr=192.168.122.14\n");
  }
  SECTION("another machine's") {
    nodes[1].facts->names[1] = {"server4", {"192.168.122.99"}, ""};
    CHECK(told(plan_links(wanted_cluster(), nodes)) ==
          "'server4' is 192.168.122.99, which server4 does not have / it has 192.168.122.14/24 on enp1s0 / "
          "duet cluster setup TestCluster server1 server4 addr=192.168.122.14\n");
  }
  SECTION("none") {
    nodes[1].facts->names.pop_back();
    CHECK_THAT(told(plan_links(wanted_cluster(), nodes)), Catch::Contains("neither node can resolve 'server4'"));
  }
}

TEST_CASE("set_up_addresses: of several addresses those of one network", "[setup]") {
  auto nodes = fresh_machines();
  nodes[0].facts->addresses.push_back({"enp2s0", "10.9.0.11/24", 1500});
  nodes[0].facts->names[0].addresses = {"10.9.0.11", "192.168.122.11"};
  CHECK(plan_links(wanted_cluster(), nodes).addresses[0] == std::vector<std::string>{"192.168.122.11"});
}

TEST_CASE("set_up_addresses: given ones are names or numbers, as many for each node", "[setup]") {
  auto nodes = fresh_machines();
  nodes[0].facts->addresses.push_back({"enp2s0", "10.9.0.11/24", 1500});
  nodes[1].facts->addresses.push_back({"enp2s0", "10.9.0.14/24", 1500});
  nodes[0].facts->names.push_back({"server4-b", {"10.9.0.14"}, ""});
  auto wanted = wanted_cluster();
  wanted.nodes[0].addresses = {"192.168.122.11", "10.9.0.11"};
  wanted.nodes[1].addresses = {"server4", "server4-b"};
  const auto plan = plan_links(wanted, nodes);
  CHECK(told(plan).empty());
  CHECK(plan.notes.empty());
  CHECK(plan.addresses[1] == std::vector<std::string>{"192.168.122.14", "10.9.0.14"});
  wanted.nodes[1].addresses = {"server4"};
  CHECK_THAT(told(plan_links(wanted, nodes)), Catch::Contains("server1 has 2 addresses and server4 has 1"));
  wanted.nodes[1].addresses = {"10.9.0.11", "nobody"};
  CHECK(told(plan_links(wanted, nodes)) ==
        "server4 has no address 10.9.0.11 that others can reach / it has 192.168.122.14/24 on enp1s0, 10.9.0.14/24 on "
        "enp2s0 / \nneither node can resolve 'nobody' /  / \n");
}

}  // namespace duet::setup

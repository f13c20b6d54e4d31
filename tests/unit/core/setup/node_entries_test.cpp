// SPDX-License-Identifier: Apache-2.0
// Finding a machine's entry in corosync's node list, and keeping the pairing in line with that list.
#include "core/setup/node_entries.hpp"

#include "tests/catch.hpp"

using namespace duet;
using namespace duet::setup;

TEST_CASE("node entries: the host name decides, then the addresses", "[setup]") {
  const std::vector<CorosyncNode> nodes{{"a.example.org", 1, {{0, "10.0.0.1"}, {1, "10.1.0.1"}}, true},
                                        {"b", 2, {{0, "10.0.0.2"}, {1, "10.1.0.2"}}, true}};
  const auto host = [](const std::string& name, const std::string& address) {
    NodeFacts facts;
    facts.name = name;
    facts.addresses = {{"eth0", address + "/24", 1500}};
    facts.names = {{"b", {"10.2.0.2"}, ""}};
    return facts;
  };
  CHECK(entry_for_corosync(nodes, host("a", "10.0.0.2")) == 0U);
  CHECK(entry_for_corosync(nodes, host("b.example.org", "10.9.0.9")) == 1U);
  CHECK(entry_for_corosync(nodes, host("other", "10.0.0.2")) == 1U);
  CHECK(entry_for_corosync(nodes, host("other", "10.2.0.2")) == 1U);
  CHECK_FALSE(entry_for_corosync(nodes, host("other", "10.1.0.2")));
  CHECK(entry_of(nodes, host("other", "10.1.0.2")) == 1U);
  CHECK_FALSE(entry_of(nodes, host("other", "10.9.0.9")));
}

TEST_CASE("node entries: only the machine that was at an entry's address takes its name", "[setup]") {
  const std::vector<KnownNode> entries{{"lb1", {"10.0.0.1"}, 2224, "own"}, {"lb2", {"10.1.0.2", "10.0.0.2"}, 2224, ""}};
  std::vector<KnownNode> paired{
      {"a", {"10.0.0.2"}, 2224, "own"}, {"b", {"10.0.0.2"}, 2224, "peer"}, {"c", {"10.0.0.3"}, 2224, "third"}};
  const auto followed = follow_entries(paired, entries);
  CHECK(followed[0].name == "lb1");
  CHECK(followed[1].name == "lb2");
  CHECK(followed[1].addresses == entries[1].addresses);
  CHECK(followed[2].name == "c");
  CHECK(follow_entries({paired[2]}, entries)[0].name == "c");
  paired[2].addresses = paired[1].addresses;
  CHECK(follow_entries(paired, entries)[1].name == "b");
}

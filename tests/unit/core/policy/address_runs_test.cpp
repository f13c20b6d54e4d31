// SPDX-License-Identifier: Apache-2.0
// Which operations of an ordered group are ready together.
#include "tests/unit/core/policy/helpers.hpp"

namespace duet::test {

namespace {

/// A to D are addresses of Duet's agent, H is one of resource-agents, and P is a service. Those of `members` exist.
std::string ready_in_group(const std::string& members, const std::string& more = "") {
  std::string text;
  for (const char id : members) {
    const char* const agent = id == 'P' ? "systemd:web" : id == 'H' ? "ocf:heartbeat:IPaddr2" : "ocf:duet:IPaddr2";
    if (id != ' ') text += std::string{"primitive "} + id + " agent=" + agent + "\n";
  }
  const PolicyCase input = Scene::parse(text + "group G " + members + "\n" + more);
  std::string ready;
  for (const PlannedOp& op : make_plan({input.config, input.state, true, {}}).operations) {
    if (op.ready) ready += (op.action == Action::start ? "+" : op.action == Action::stop ? "-" : "?") + op.resource;
  }
  return ready;
}

std::string running_on_server1(const std::string& ids) {
  std::string text;
  for (const char id : ids) text += std::string{"on "} + id + " server1 running\n";
  return text;
}

}  // namespace

TEST_CASE("address runs: neighbours start together, and the next member waits for all", "[policy][S14]") {
  CHECK(ready_in_group("A B C P D") == "+A+B+C");
  CHECK(ready_in_group("A B C P D", running_on_server1("A")) == "+B+C");
  CHECK(ready_in_group("A B C P D", running_on_server1("BC") + "on A server1 stopped pending=start").empty());
  CHECK(ready_in_group("A B C P D", running_on_server1("ABC")) == "+P");
  CHECK(ready_in_group("P A B") == "+P");
  CHECK(ready_in_group("A H B") == "+A");
  CHECK(ready_in_group("A B C", "on A server1 stopped pending=start").empty());
}

TEST_CASE("address runs: neighbours stop together, after what follows them", "[policy][S14]") {
  const std::string standby = "node server1 standby=on\n";
  CHECK(ready_in_group("A B P C D", standby + running_on_server1("ABPCD")) == "-D-C");
  CHECK(ready_in_group("A B P C D", standby + running_on_server1("ABP")) == "-P");
  CHECK(ready_in_group("A B C", standby + running_on_server1("AC")) == "-C-A");
  CHECK(ready_in_group("A P C", standby + running_on_server1("AC")) == "-C");
  CHECK(ready_in_group("A B C", running_on_server1("AC") + "on B server1 failed fail=monitor:10000:1:7") == "-C-B");
}

TEST_CASE("address runs: every other reason to wait still holds, also for those behind", "[policy][S1][S14]") {
  CHECK(ready_in_group("A B C", "on B server4 unknown may-run\nstate server4 absent unclean") == "+A");
  CHECK(ready_in_group("A B C", "primitive X\norder o X then B") == "+A+X");
  CHECK(ready_in_group("A B C", "primitive X\norder o X then B kind=Serialize").find('B') == std::string::npos);
  CHECK(ready_in_group("A B", "clone K G") == "+A+A");
}

TEST_CASE("address runs: a start that has failed there takes no other with it", "[policy]") {
  CHECK(ready_in_group("A B C", "node server4 standby=on\non B server1 stopped fail=start:0:1:1") == "+A+B");
}

}  // namespace duet::test

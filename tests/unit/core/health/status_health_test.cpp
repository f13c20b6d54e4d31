// SPDX-License-Identifier: Apache-2.0
// Which reasons the health has, and in which order.
#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "status health: the worst reason comes first and decides", "[health]") {
  CHECK(model().health == Health::ok);
  view.warnings = {{.code = Code::link_down, .node = "a"}};
  CHECK(model().health == Health::warning);
  view.executor_connected = false;
  CHECK(model().health == Health::unknown);
  set("db", b, Activity::running);
  CHECK(model().health == Health::down);
  CHECK(found() == Found{"resource_active_twice db@", "executor_disconnected @a", "link_down @a"});
}

TEST_CASE_METHOD(ServedPair, "status health: a finding in other words is told once", "[health]") {
  view.executor_connected = false;
  view.warnings = {{.code = Code::executor_disconnected, .node = "a", .text = "it has not connected yet"}};
  CHECK(found() == Found{"executor_disconnected @a"});
}

TEST_CASE_METHOD(ServedPair, "status health: a lost node is a reason unless a service quotes it", "[health]") {
  lose(b);
  CHECK(found() == Found{"node_unclean @b"});
  set("db", a, Activity::stopped);
  set("db", b, Activity::running);
  CHECK(found() == Found{"resource_unknown db@b"});
}

TEST_CASE_METHOD(ServedPair, "status health: a name that ends another name hides nothing", "[health]") {
  view.effective.nodes[0].name = "ab";
  view.effective.devices[0].parameters = {{"pcmk_host_map", "ab:A;b:B"}};
  view.effective.primitives.clear();
  view.state.resources.clear();
  for (Node& node : view.effective.nodes) node.attributes["standby"] = "on";
  CHECK(found() == Found{"node_standby @ab", "node_standby @b"});
}

TEST_CASE_METHOD(ServedPair, "health: a node without corosync says that, and nothing about members", "[health]") {
  view.corosync_connected = false;
  for (auto& [id, node] : view.state.nodes) node.membership = Membership::absent;
  CHECK(found() == Found{"corosync_disconnected @a"});
}

TEST_CASE_METHOD(ServedPair, "health: a node that has booted alone says so first", "[health]") {
  lose(b);
  view.quorate = false;
  view.waiting_for_all = true;
  CHECK_THAT(model().reasons.front().text, Catch::Contains("a has booted alone"));
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// The lengths that a node tells of itself are those of what it keeps.
#include "pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("resource use: a change waits in the queues until the disks have it", "[node][S22]") {
  Serving pair;
  const auto length = [&](std::string_view name) { return std::string{pair.node(n1).core->resource_use().get(name)}; };
  CHECK(length("resources") == "2");
  pair.node(n1).disk_slow = true;
  AdminRequest request;
  request.body = timeout_edit("31s");
  pair.ask(n1, request);
  CHECK(length("writes") == "1");
  CHECK(length("requests") == "1");
  pair.node(n1).disk_slow = false;
  pair.flush_disk(n1);
  pair.run();
  CHECK(length("writes") == "0");
  CHECK(length("requests") == "0");
}

TEST_CASE("resource use: what duet-execd has kept of a resource that is not configured is forgotten", "[node][S22]") {
  Serving pair;
  pair.lose(pair.other, LeaveReason::process_down);
  PairNode& node = pair.node(pair.other);
  ExecWelcome welcome{.boot = BootId{node.boot}, .duetd_start = node.starts + 1, .runs = {}};
  welcome.runs.push_back({77, OpId{1, 1, n1}, "gone", Action::probe, {}, OpOutcome{}});
  pair.restart(pair.other, welcome);
  pair.meet();
  pair.advance(2s);
  CHECK(node.core->resource_use().get("lanes") == "2");
}

// SPDX-License-Identifier: Apache-2.0
// Putting a node in standby while a failing disk blocks all commits.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("provisional standby: it works at once, and the last one is committed after the repair", "[node][S21]") {
  Serving pair;
  const NodeId asked = GENERATE(n1, n4);
  const bool taken_back = GENERATE(false, true);
  PairNode& sick = pair.node(pair.active);
  (GENERATE(true, false) ? sick.disk_slow : sick.disk_fails) = true;
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{SetNodeAttributes{{pair.active}, {{"standby", "on"}}}};
  const auto client = pair.ask(asked, request);
  pair.advance(12s);
  const AdminReply reply = pair.node(asked).answers.at(client);
  CHECK((reply.emergency && !reply.error));
  CHECK(pair.runs_on("haproxy") == pair.other);
  if (taken_back) {
    request.body = std::vector<ConfigEdit>{SetNodeAttributes{{pair.active}, {{"standby", ""}}}};
    const auto second = pair.ask(n1, request);
    pair.advance(5s);
    CHECK_FALSE(pair.node(n1).answers.at(second).error);
  }
  sick.disk_slow = sick.disk_fails = false;
  pair.flush_disk(pair.active);
  pair.advance(8s);
  for (const NodeId id : {n1, n4}) {
    CHECK(node_options(*pair.node(id).core->committed().config.node(pair.active)).standby == !taken_back);
    CHECK_FALSE(pair.state(id).node(pair.active).provisional_standby);
  }
}

TEST_CASE("provisional standby: a condition that held does not prevent it, and one that fails does", "[node][S21]") {
  Serving pair;
  const NodeId asked = GENERATE(n1, n4);
  const bool holds = GENERATE(true, false);
  PairNode& sick = pair.node(pair.active);
  (GENERATE(true, false) ? sick.disk_slow : sick.disk_fails) = true;
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{SetNodeAttributes{{pair.active}, {{"standby", "on"}}}};
  request.based_on = holds ? pair.node(asked).core->committed().position : ConfigPosition{};
  const auto client = pair.ask(asked, request);
  pair.advance(12s);
  CHECK(pair.node(asked).answers.at(client).error.has_value() == !holds);
  CHECK(pair.runs_on("haproxy") == (holds ? pair.other : pair.active));
}

}  // namespace duet::test

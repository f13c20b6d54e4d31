// SPDX-License-Identifier: Apache-2.0
// The status as a whole.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "status model: an older peer is noted and lowers no health", "[health]") {
  view.own_minor = 6;
  view.peer_minor = 5;
  CHECK(model().mixed_versions);
  CHECK(model().warnings.size() == 1);
  CHECK(model().health == Health::ok);
}

TEST_CASE_METHOD(ServedPair, "status model: a blocked peer comes before its consequences", "[health]") {
  for (auto& [id, node] : view.state.nodes) {
    if (id != view.self) node.membership = Membership::absent;
  }
  view.state.fork = "an error that outranks a warning";
  const Health without = model().health;
  view.warnings.push_back({.code = Code::node_blocked, .text = "server4 runs an older version of duet"});
  CHECK(model().reasons.front().code == Code::node_blocked);
  CHECK(model().health == without);
}

}  // namespace duet

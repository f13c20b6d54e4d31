// SPDX-License-Identifier: Apache-2.0
// The warning about a promoted role that keeps moving between the nodes.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

TEST_CASE("role flaps: three changes are a warning for ten minutes, unless they were asked for", "[node]") {
  Database pair;
  pair.serve();
  const auto warnings = [&](NodeId id) { return pair.node(id).core->view(pair.now, {}).warnings.size(); };
  const bool asked = GENERATE(false, true);
  for (const NodeId target : {n4, n1, n4}) {
    CHECK(warnings(n1) == 0);
    if (asked) REQUIRE_FALSE(pair.act(n1, MoveResource{"db-clone", target}).error);
    pair.score(n4, target == n4 ? "2000" : "1");
    pair.advance(1s);
    REQUIRE(pair.promoted_on() == target);
  }
  CHECK(warnings(n1) + warnings(n4) == (asked ? 0 : 2));
  pair.advance(10min, 500ms);
  CHECK(warnings(n1) == 0);
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// A dampened attribute takes effect after its delay, on both nodes together.
#include "core/model/state/node_attributes.hpp"
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

TEST_CASE("dampening: each change restarts the delay, which both nodes share", "[node]") {
  Fenced pair;
  const auto values = [&] {
    const auto of = [&](NodeId id) { return *attribute_in_force(pair.state(n4), {AttributeKind::transient, id, "p"}); };
    return of(n1) + of(n4);
  };
  for (const NodeId id : {n1, n4}) pair.write(id, "p", "1", 5s);
  REQUIRE(values() == "11");
  pair.write(n1, "p", "0", 5s);
  pair.advance(3s);
  pair.write(n4, "p", "0", 5s);
  pair.advance(3s);
  pair.write(n4, "p", "0", 5s);
  CHECK(values() == "11");
  pair.advance(2500ms);
  CHECK(values() == "00");
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// What agents report about a node.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "agent reports: each red attribute is a reason", "[health]") {
  view.effective.nodes[1].attributes = {{"#health-cpu", "red"}, {"#health-disk", "RED"}, {"#health-fan", "green"}};
  CHECK(found() == Found{"node_red #health-cpu@b", "node_red #health-disk@b"});
}

}  // namespace duet

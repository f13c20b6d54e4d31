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

}  // namespace duet

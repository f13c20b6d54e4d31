// SPDX-License-Identifier: Apache-2.0
// The health of a clone.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "clones: each missing instance is a reason, and the last one is an outage", "[health]") {
  view.effective.clones = {{"db-clone", "db", {}}};
  view.state.resources["db"].cloned = true;
  CHECK(found() == Found{"resource_stopped db@b"});
  CHECK(model().health == Health::warning);
  set("db", a, Activity::failed);
  CHECK(found() == Found{"resource_failed db@a", "resource_stopped db@b"});
  CHECK(model().health == Health::down);
}

}  // namespace duet

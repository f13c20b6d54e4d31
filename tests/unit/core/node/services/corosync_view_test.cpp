// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/services/corosync_view.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("corosync view: nothing is decided while quorum has not reported a loss that the group has", "[node]") {
  node::CorosyncView view;
  view.opened({});
  view.set_quorum({true, false, {n1, n4}, 1}, Instant{1s});
  view.enter_ring(2);
  view.machine_left_group(n4);
  CHECK_FALSE(view.may_decide());
  view.set_quorum({true, false, {n1}, 2}, Instant{5s});
  CHECK(view.may_decide());
  CHECK(view.quorate_since() == Instant{1s});
  view.closed();
  CHECK_FALSE(view.is_quorate());
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/base/self_fence.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("self fence: the reboot is ordered every second, and at once through a new duet-execd", "[node]") {
  Rig rig;
  const auto orders = [&] {
    rig.base.self_fence.poll();
    return rig.executed<RebootNow>().size();
  };
  CHECK(orders() == 0);
  rig.base.self_fence.begin("why");
  CHECK(rig.services.step.is_stopped());
  CHECK(orders() == 1);
  CHECK(orders() == 0);
  rig.pass(1s);
  CHECK(orders() == 1);
  rig.base.self_fence.on_executor_connected({});
  CHECK(orders() == 1);
}

}  // namespace duet::test

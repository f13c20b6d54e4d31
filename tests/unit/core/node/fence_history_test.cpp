// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/fence_history.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("fence history: an outcome replaces the earlier one, and ends the order, also without a stream", "[node]") {
  Rig rig;
  rig.services.view.closed();
  rig.fencing.manual.order({n4, FenceAction::off}, rig.now() + 1min);
  CHECK(rig.fencing.manual.action_against(n4, BootId{"b4"}) == FenceAction::off);
  FenceEvent event;
  event.target = n4;
  for (const FenceOutcome outcome : {FenceOutcome::failed, FenceOutcome::succeeded}) {
    event.outcome = outcome;
    rig.fencing.history.publish(event);
  }
  CHECK(rig.state.fencing == std::vector{event});
  CHECK_FALSE(rig.fencing.manual.action_against(n4, BootId{"b4"}));
}

}  // namespace duet::test

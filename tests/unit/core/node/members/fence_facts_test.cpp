// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/members/fence_facts.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("fence facts: a lost machine is a cause once the node is fresh and both connections agree", "[node]") {
  Rig rig;
  rig.members.changes.change_group(rig.writer, {1, {n1}, {{n4, LeaveReason::node_down}}, {}});
  CHECK_FALSE(rig.members.fence_facts.cause());
  rig.prove_fresh();
  CHECK_FALSE(rig.members.fence_facts.cause());
  rig.members.changes.change_quorum({true, false, {n1}, 1});
  const FenceRequest request = rig.members.fence_facts.cause().value();
  CHECK(request.cause == CauseKind::lost);
  CHECK(request.boot == BootId{"b4"});
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/base/transport_guard.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("transport guard: a finding is logged once, and ends with its cause", "[node]") {
  Rig rig;
  rig.services.view.opened({.waits_for_all = false});
  rig.base.transport.poll();
  rig.base.transport.poll();
  CHECK(rig.commands<LogLine>().size() == 1);
  CHECK_FALSE(rig.base.planner.input().unsafe.empty());
  rig.services.peer.note_common_join();
  rig.base.transport.poll();
  CHECK(rig.base.transport.findings().empty());
}

}  // namespace duet::test

// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/base/solo_watch.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("solo watch: late messages of a fenced boot are tolerated, a stream of them is not", "[node]") {
  Rig rig;
  rig.state.nodes[n4].evidence = Evidence{EvidenceKind::fenced, n4, BootId{"b4"}, "E3-1", "", {}};
  rig.services.channel.begin_solo();
  const StreamMessage tick{n4, {BootId{"b4"}, 1}, 1, 0, 0, Tick{}};
  CHECK_FALSE(rig.base.solo.disproves_evidence(tick));
  rig.pass(5s);
  CHECK(rig.base.solo.disproves_evidence(tick));
  rig.services.channel.begin_solo();
  CHECK_FALSE(rig.base.solo.disproves_evidence(tick));
}

}  // namespace duet::test

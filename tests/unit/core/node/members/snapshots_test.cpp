// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/members/snapshots.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("snapshots: the held messages follow a good snapshot, and a corrupt one ends the process", "[node]") {
  Rig donor;
  donor.state.nodes.clear();
  donor.state.resources.clear();
  donor.state.join_counter = 17;
  donor.members.snapshots.send(donor.writer, n4, {});
  SnapshotChunk chunk = donor.sent<SnapshotChunk>().at(0);
  const bool corrupt = GENERATE(false, true);
  if (corrupt) chunk.data.back() ^= 1U;
  Rig joiner;
  joiner.members.snapshots.expect(n4);
  joiner.members.snapshots.hold_back({n4, {}, 1, 0, 0, Tick{}});
  CHECK(joiner.members.snapshots.apply(joiner.writer, chunk).size() == (corrupt ? 0U : 1U));
  CHECK(joiner.services.step.is_stopped() == corrupt);
  CHECK((joiner.state.join_counter == 17) == !corrupt);
}

}  // namespace duet::test

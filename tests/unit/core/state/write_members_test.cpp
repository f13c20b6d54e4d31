// SPDX-License-Identifier: Apache-2.0
// StateWriter: nodes, evidence and epochs.
#include "tests/unit/core/state/joined.hpp"

namespace duet::state_test {

TEST_CASE("writer: what a tick repeats is no change", "[state]") {
  Joined pair;
  pair.writer.set_awaits_unfencing(n4, true);
  pair.writer.enter_probed_in_ledger();
  pair.writer.raise_epoch_to(1);
  pair.writer.assign_join_number(n1);
  CHECK_FALSE(pair.changed);
  pair.writer.set_awaits_unfencing(n4, false);
  CHECK(pair.changed);
  CHECK(pair.state.contradiction().empty());
}

TEST_CASE("writer: a message about an unknown node or resource adds nothing", "[state]") {
  Joined pair;
  const ClusterState before = pair.state;
  CHECK_FALSE(pair.writer.acknowledge_join(n1, {NodeId{9}, {}}));
  CHECK_FALSE(pair.writer.expire_failures({}, {"R", NodeId{9}}));
  pair.writer.mark_caused_fencing("gone", n1);
  CHECK(pair.state == before);
}

TEST_CASE("writer: evidence counts only for the boot that recorded it", "[state][S3]") {
  Joined pair;
  pair.writer.apply_evidence(
      {EvidenceKind::fenced, n4, BootId{"b4"}, "E3-1", "", {}, RecordAuthor::of(n1, BootId{"b1"})});
  CHECK_FALSE(pair.writer.doubt_old_evidence(n1, BootId{"b1"}));
  CHECK_FALSE(pair.on(n4).may_run);
  CHECK(pair.writer.doubt_old_evidence(n1, BootId{"b2"}));
  CHECK(pair.on(n4).may_run);
  CHECK(pair.state.node(n4).unclean);
}

}  // namespace duet::state_test

// SPDX-License-Identifier: Apache-2.0
// Which evidence shows that a node holds no locks.
#include "core/model/dlm.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("DLM: an assumed loss, or a leave with DLM running, frees no locks", "[model][S25]") {
  NodeState peer;
  peer.evidence.emplace().kind = EvidenceKind::fencing_disabled;
  CHECK_FALSE(holds_no_locks(peer, {}, "dlm"));
  peer.evidence->kind = EvidenceKind::clean_leave;
  CHECK(holds_no_locks(peer, {}, "dlm"));
  peer.evidence->left_running = {"dlm"};
  CHECK_FALSE(holds_no_locks(peer, {}, "dlm"));
}

}  // namespace duet

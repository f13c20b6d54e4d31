// SPDX-License-Identifier: Apache-2.0
// The events about the peer make one loss, however often it is to be fenced.
#include "core/node/resources/peer_loss.hpp"

#include "tests/catch.hpp"

namespace duet::node {

TEST_CASE("peer loss: only a silent machine dates it, and a cancelled fencing ends only one that answers", "[node]") {
  std::optional<PeerLoss> loss;
  const auto tell = [&](EventAction action, EventResult result) {
    follow_peer(loss, {.took_ms = 3000, .facts = EventFacts{action, result}}, "a", CauseKind::administrator,
                Instant{10s});
  };
  tell(EventAction::daemon, EventResult::lost);
  CHECK_FALSE(loss);
  const bool is_silent = GENERATE(false, true);
  if (is_silent) tell(EventAction::membership, EventResult::lost);
  tell(EventAction::fence, EventResult::requested);
  CHECK((loss->silent_since == Instant{7s}) == is_silent);
  CHECK(loss->record.cause == (is_silent ? CauseKind::lost : CauseKind::administrator));
  tell(EventAction::fence, EventResult::cancelled);
  CHECK(loss->record.end == (is_silent ? NodeLoss::End::pending : NodeLoss::End::returned));
}

}  // namespace duet::node

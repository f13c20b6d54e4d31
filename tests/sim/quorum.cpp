// SPDX-License-Identifier: Apache-2.0
// Who has quorum in the simulated corosync: wait_for_all, and the vote of a quorum device.
#include "tests/sim/corosync.hpp"

namespace duet::sim {

void SimCorosync::cancel_wait_for_all(int node) {
  Member& m = member(node);
  if (!m.running || m.paused || m.seen_all) return;
  m.seen_all = true;
  tell_quorum(node);
  plan_vote();
}

bool SimCorosync::is_quorate(int node) const {
  return member(node).seen_all && (vote_time_ == Duration{0} || member(node).both || voted_ == node);
}

/// The quorum device keeps voting for a node as long as that node answers. In a tie, the lower id gets the vote.
void SimCorosync::cast_vote() {
  const auto answers = [this](int node) {
    return member(node).running && !member(node).paused && member(node).seen_all;
  };
  if (vote_time_ == Duration{0} || (voted_ && answers(*voted_))) return;
  voted_.reset();
  if (answers(0) || answers(1)) voted_ = answers(0) ? 0 : 1;
  for (const int node : {0, 1}) {
    if (!member(node).both) tell_quorum(node);
  }
}

void SimCorosync::plan_vote() {
  if (vote_time_ == Duration{0}) return;
  scheduler_.after(vote_time_, [this] {
    if (!member(0).both || !member(1).both) cast_vote();
  });
}

}  // namespace duet::sim

// SPDX-License-Identifier: Apache-2.0
// See corosync_view.hpp.
#include "core/node/services/corosync_view.hpp"

#include <algorithm>
#include <utility>

namespace duet::node {

void CorosyncView::opened(const Transport& transport) {
  open_ = true;
  transport_ = transport;
}

void CorosyncView::closed() {
  open_ = false;
  quorate_since_.reset();
  machines_.clear();
}

void CorosyncView::set_group(std::set<NodeId> members, Instant now) {
  group_ = std::move(members);
  group_changed_at_ = now;
}

void CorosyncView::set_quorum(const QuorumChanged& quorum, Instant now) {
  if (quorum_lags_) caught_up_at_ = now;
  quorate_since_ = quorum.quorate ? std::optional{quorate_since_.value_or(now)} : std::nullopt;
  waits_for_all_ = quorum.waiting_for_all;
  machines_ = {quorum.members.begin(), quorum.members.end()};
  quorum_ring_ = quorum.ring;
  quorum_lags_ = false;
}

void CorosyncView::machine_left_group(NodeId node) {
  quorum_lags_ = has_machine(node) && quorum_ring_ < ring_;  // if the quorum's ring is not older, the node is back
}

std::optional<Instant> CorosyncView::voted_at() const {
  return quorate_since_ ? std::optional{std::max(*quorate_since_, caught_up_at_)} : std::nullopt;
}

void CorosyncView::restart_quorum_time(Instant now) {
  if (quorate_since_) quorate_since_ = now;
}

}  // namespace duet::node

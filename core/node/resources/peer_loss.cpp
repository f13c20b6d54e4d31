// SPDX-License-Identifier: Apache-2.0
// See peer_loss.hpp.
#include "core/node/resources/peer_loss.hpp"

#include "core/base/escape.hpp"

namespace duet::node {

CauseFact end_of(const NodeLoss& loss, CauseFact::Kind kind) {
  return CauseFact{.kind = kind, .node = loss.node, .words = loss_text(loss)}.quoting_marked();
}

void follow_peer(std::optional<PeerLoss>& loss, const ClusterEvent& event, const std::string& name, CauseKind cause,
                 Instant now) {
  using enum EventAction;
  if (!event.facts) return;
  const EventAction action = event.facts->action;
  const EventResult result = event.facts->result;
  const bool is_silent = (action == membership || action == power) && result == EventResult::lost;
  const bool is_wanted = action == fence && result == EventResult::requested;
  const bool is_down = action == down || action == confirm;
  if (!loss && (is_silent || is_wanted || is_down)) loss = PeerLoss{now, {name, is_wanted ? cause : CauseKind::lost}};
  if (!loss) return;
  if (is_silent) {
    loss->silent_since = loss->silent_since.value_or(now - event.took_ms * 1ms);
    loss->heard_again.reset();
  } else if (is_wanted && loss->record.reason.empty()) {
    // An administrator who fences a lost node has not caused the loss.
    if (cause != CauseKind::administrator) loss->record.cause = cause;
    loss->record.reason = escape_line(event.reason, MoveReason::text_length / 2);
  } else if (is_down) {
    const auto proof = result == EventResult::ok ? NodeLoss::End::fenced : NodeLoss::End::assumed;
    loss->record.end = action == confirm ? NodeLoss::End::confirmed : proof;
  } else if (action == membership) {
    loss->heard_again = now;
  } else if (action == power_off && result == EventResult::ok) {
    loss->power_off_sent = now - event.took_ms * 1ms;
  } else if (action == fence && result == EventResult::cancelled && !loss->silent_since) {
    loss->record.end = NodeLoss::End::returned;
  }
}

}  // namespace duet::node

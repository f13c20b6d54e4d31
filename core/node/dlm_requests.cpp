// SPDX-License-Identifier: Apache-2.0
// See dlm_requests.hpp.
#include "core/node/dlm_requests.hpp"

#include <fmt/core.h>

#include "core/model/dlm.hpp"

namespace duet::node {

namespace {

/// dlm_controld kills its fence program within a second after a new dlm_controld of the peer has joined. So a request
/// counts only after it has been repeated for this long, and ends when the repetitions end.
constexpr Duration dlm_request_proof = 2s;
constexpr Duration dlm_request_lease = 5s;

}  // namespace

void DlmRequests::ask(ClientId client, NodeId target) {
  const Primitive* dlm = dlm_resource(config_.effective());
  if (dlm == nullptr) {
    return answer_error(client, {Errc::not_found, "DLM runs outside the cluster", "no resource has the agent controld",
                                 "duet resource create dlm ocf:pacemaker:controld clone"});
  }
  if (config_.peer() != target)
    return answer_error(client, {Errc::not_found, fmt::format("{} is not the other node's id", target.get())});
  poll();
  const NodeState& peer = state_.node(target);
  const BootId boot = ran_dlm_.value_or(peer.incarnation.boot);
  const bool is_member = peer.membership != Membership::absent;
  if (holds_no_locks(peer, boot, dlm->id) && !evidence_.is_outdated) {
    withdraw();
    // After a pause, a start of DLM on the peer's new boot may still be waiting in the stream.
    if (is_member && !heartbeat_.is_fresh()) return answer_error(client, {Errc::busy, "this node was paused"});
    step_.log(Level::notice, fmt::format("DLM may recover the locks of {}", name_of(target)));
    ran_dlm_.reset();
    return answer(client, new_reply());
  }
  const ResourceOnNode* there = state_.find(dlm->id, target);
  if (is_member && there != nullptr && there->pending && there->pending->action == Action::start) {
    withdraw();
  } else {
    asked_ = Asked{asked_ ? asked_->first : now(), now()};
  }
  if (!report_ && asked_ && now() - asked_->first >= dlm_request_proof) {
    report_ = DlmRequest{boot, !turns_.race_against(target).peer_was_favoured};
    step_.log(Level::warning, fmt::format("DLM grants no lock until {} is fenced", name_of(target)));
  }
  answer_error(client, {Errc::refused, fmt::format("{} is not confirmed to be off", name_of(target))});
}

void DlmRequests::poll() {
  if (asked_ && now() - asked_->last >= dlm_request_lease) withdraw();
  const auto peer = config_.peer();
  if (!peer) return;
  watch_evidence(*peer);
  const auto boot = boot_with_dlm(config_.effective(), state_, *peer);
  if (!boot || boot == ran_dlm_) return;
  ran_dlm_ = boot;
  withdraw();
}

void DlmRequests::watch_evidence(NodeId peer) {
  const auto& evidence = state_.node(peer).evidence;
  if (!evidence) {
    evidence_ = {};
    return;
  }
  if (evidence->id != evidence_.id) evidence_ = {evidence->id, now()};
  if (!view_.sees(peer)) {
    evidence_.peer_was_gone = true;
    return;
  }
  // corosync can keep running on the peer after its duetd has left cleanly. That leave answers fencing requests for a
  // few seconds only: long enough for a request about a dlm_controld that failed while the peer was leaving.
  const bool has_stayed = evidence->kind == EvidenceKind::clean_leave &&
                          now() - evidence_.known_since > view_.transport().gives_up_after + dlm_request_lease;
  if (evidence_.peer_was_gone || has_stayed) evidence_.is_outdated = true;
}

void DlmRequests::withdraw() {
  asked_.reset();
  report_.reset();
}

}  // namespace duet::node

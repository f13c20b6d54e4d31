// SPDX-License-Identifier: Apache-2.0
// See dlm_requests.hpp.
#include "core/node/fencing/dlm_requests.hpp"

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/options/options.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet::node {

namespace {

/// dlm_controld kills its fence program within a second after a new dlm_controld of the peer has joined. So a request
/// counts only after it has been repeated for this long, and ends when the repetitions end.
constexpr Duration dlm_request_proof = 2s;
constexpr Duration dlm_request_lease = 5s;
/// Time allowed from corosync's loss of a node until duetd has suspended the monitors of the resources that use DLM.
constexpr Duration dlm_monitor_margin = 10s;

}  // namespace

void DlmRequests::ask(ClientId client, NodeId target) {
  const Primitive* dlm = dlm_resource(config_.effective());
  if (dlm == nullptr) {
    return answer_error(client, {Errc::not_found, "DLM runs outside the cluster", "no resource has the agent controld",
                                 "duet resource create dlm ocf:pacemaker:controld clone"});
  }
  if (config_.peer() != target)
    return answer_error(client, {Errc::not_found, formatted("{} is not the other node's id", target.get())});
  poll();
  const NodeState& peer = state_.node(target);
  const BootId boot = ran_dlm_.value_or(peer.incarnation.boot);
  const bool is_member = peer.membership != Membership::absent;
  if (holds_no_locks(peer, boot, dlm->id) && !(peer.evidence && evidence_.is_outdated)) {
    withdraw();
    // After a pause, a start of DLM on the peer's new boot may still be waiting in the stream.
    if (is_member && !heartbeat_.is_fresh()) return answer_error(client, {Errc::busy, "this node was paused"});
    step_.log(Level::notice, formatted("DLM may recover the locks of {}", name_of(target)));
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
    report_ = DlmRequest{boot, !turns_.race_against(target).peer_was_favoured.value_or(false)};
    step_.log(Level::warning, formatted("DLM grants no lock until {} is fenced", name_of(target)));
  }
  answer_error(client, {Errc::refused, formatted("{} is not confirmed to be off", name_of(target))});
}

void DlmRequests::poll() {
  if (asked_ && now() - asked_->last >= dlm_request_lease) withdraw();
  const auto peer = config_.peer();
  if (!peer) return;
  watch_evidence(*peer);
  if (!config_.has_dlm()) return;
  const auto boot = boot_with_dlm(config_.effective(), state_, *peer);
  if (!boot || boot == ran_dlm_) return;
  ran_dlm_ = boot;
  withdraw();
}

std::vector<std::string> DlmRequests::warnings() const {
  const ClusterConfig& config = config_.effective();
  if (dlm_resource(config) == nullptr) return {};
  const Duration needed =
      std::chrono::ceil<std::chrono::seconds>(view_.transport().gives_up_after + dlm_monitor_margin);
  std::vector<std::string> found;
  validation::Findings findings;
  validation::check_dlm(config, findings);
  for (const Finding& finding : findings) found.push_back(formatted("{}; {}", finding.text, finding.fix));
  for (const Primitive& one : config.primitives) {
    if (!has_lockspace(one.agent, one.parameters)) continue;
    for (const Operation& operation : one.operations) {
      if (!operation.is_recurring_monitor() || !operation.enabled) continue;
      const Duration timeout = operation_timeout(config, one.operations, "monitor", operation.interval);
      if (timeout >= needed) continue;
      found.push_back(formatted(
          "a node's failure can stop {} on the other node too: its monitor with interval={} has timeout={}, but can "
          "hang until corosync has noticed the failure; raise that timeout to {}",
          one.id, format_duration(operation.interval), format_duration(timeout), format_duration(needed)));
    }
  }
  return found;
}

void DlmRequests::watch_evidence(NodeId peer) {
  const auto& evidence = state_.node(peer).evidence;
  if (!evidence) return;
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

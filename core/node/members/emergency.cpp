// SPDX-License-Identifier: Apache-2.0
// See emergency.hpp.
#include "core/node/members/emergency.hpp"

#include "core/base/format.hpp"
#include "core/base/limits.hpp"

namespace duet::node {

namespace {

/// What ends the fencing of a node that is not lost. Empty: it ends by itself, because a request is not repeated.
std::string way_out(CauseKind cause, const std::string& name) {
  if (cause == CauseKind::administrator) return {};
  if (cause == CauseKind::silent) return formatted("on {}: systemctl restart duetd", name);
  return "duet property set maintenance-mode=true";
}

Error not_stored(const std::string& why) {
  return {Errc::storage, "the request could not be stored, nothing was changed", why, {}};
}

}  // namespace

/// A member counts as responding unless it has sent nothing at all since a view that began long ago.
bool EmergencyCommands::is_responding(NodeId node) const {
  if (!view_.in_group(node) || channel_.is_solo()) return false;
  const Instant changed = view_.group_changed_at();
  const auto heard = peer_.last_heard(node);
  return !channel_.awaits_hellos() || now() - changed < limits::peer_silence || (heard && *heard >= changed);
}

void EmergencyCommands::confirm_fenced(ClientId client, NodeId target) {
  const auto found = state_.nodes.find(target);
  if (found == state_.nodes.end() || target == self()) {
    return answer_error(client, {Errc::not_found, "only the other node of the cluster can be confirmed", {}, {}});
  }
  const NodeState& node = found->second;
  const std::string name = name_of(target);
  if (is_responding(target)) {
    return answer_error(
        client, {Errc::refused, formatted("{} is in the cluster and responding, so it is not off", name), {}, {}});
  }
  // Beside other evidence a confirmation still opens a solo epoch, covers what a clean leave left running, ends a
  // fork, or answers a fencing request of DLM.
  const bool dlm_waits = state_.node(self()).fitness.dlm.has_value();
  if (node.evidence && state_.solo && node.evidence->left_running.empty() && !state_.fork && !dlm_waits)
    return answer_error(client, {Errc::unchanged, formatted("{} is known to be down", name), {}, {}});
  if (evidence_.is_pending())
    return answer_error(client, {Errc::busy, "the node is already being recorded as down", {}, "try again"});
  fencer_.target_is_down();  // now, because no cause holds while the disk writes, and the request is cancelled
  Evidence evidence = evidence_.create(EvidenceKind::administrator, target, node.incarnation.boot,
                                       formatted("confirmed on {}", step_.identity().name));
  evidence_.publish_with_evidence({.id = evidence.id,
                                   .target = target,
                                   .by = self(),
                                   .boot = node.incarnation.boot,
                                   .cause = CauseKind::administrator,
                                   .action = FenceAction::off,
                                   .outcome = FenceOutcome::succeeded,
                                   .device = manual_confirmation_device,
                                   .detail = worded("confirmed by an administrator"),
                                   .attempts = 1,
                                   .unix_ms = step_.wall().unix_ms,
                                   .manual = true});
  evidence_.record(std::move(evidence), client);
}

/// It is kept with the overrides, so it survives a restart of duetd and every status shows it.
void EmergencyCommands::cancel_fencing(ClientId client, AdminRequest request, NodeId target) {
  const std::string name = name_of(target);
  if (config_.fencing_is_cancelled(target)) {
    return answer_error(client, {Errc::unchanged, formatted("fencing of {} is already cancelled", name), {}, {}});
  }
  auto progress = fencer_.progress(now());
  if (!progress) progress = facts_.startup_wait(now());
  if (!progress || progress->target != target) {
    return answer_error(client, {Errc::refused, formatted("{} is not being fenced", name), {}, "duet status"});
  }
  if (!config_.commit_obstacle()) {  // OverrideCommitter would forget it at once, as for a node that is back
    const auto cause = facts_.cause();
    return answer_error(
        client, {Errc::refused,
                 formatted("{} is still reachable: its fencing cannot be cancelled while the cause persists", name),
                 cause ? cause->why : "", way_out(progress->cause, name)});
  }
  request.body = ClusterAction{StopFencing{target, state_.node(target).incarnation.boot}};
  writes_.write_once({StoreOverride{request}}, [this, client, request, target](bool ok, const std::string& error) {
    if (!ok) return answer_error(client, not_stored(error));
    config_.add_override(request);
    step_.log(Level::warning, formatted("fencing of {} was cancelled by {}", name_of(target), request.author));
    events_.request(config_.committed(), self(), request);
    answer(client, new_reply());
  });
}

/// The process ends, and the next one joins as a node that has missed everything. Until then only a mark is stored. The
/// own commits are replaced when those of the peer arrive, so two nodes that give up at the same moment do not lose
/// both.
void EmergencyCommands::give_up_branch(ClientId client, const AdminRequest& request) {
  const auto other = config_.peer();
  if (!state_.fork || !other) {
    return answer_error(client, {Errc::refused, "the configurations have not forked", {}, "duet status"});
  }
  const std::string name = name_of(*other);
  if (!view_.in_group(*other)) {
    return answer_error(client, {Errc::refused,
                                 formatted("cannot adopt the configuration of {}: it is not in the cluster", name),
                                 {},
                                 formatted("on {}: systemctl start duetd", name)});
  }
  // The fork was found in an earlier view, and the peer may have given up its branch since.
  if (channel_.is_merging()) {
    return answer_error(
        client, {Errc::busy, formatted("{} has not reported its configuration yet", name),
                 "if it has discarded its own configuration, the one on this node is the only copy", "duet status"});
  }
  const auto end = [this, client, name] {
    answer(client, AdminReply{});
    step_.end_process(formatted("joining again, with the configuration of {}", name));
  };
  const std::vector<StoreRecord> mark{StoreClearOverrides{}, StoreOverride{request}};
  writes_.write_once(mark, [this, client, mark, end](bool ok, const std::string& error) {
    if (!ok) return answer_error(client, not_stored(error));
    if (writes_.is_empty()) return end();
    writes_.enqueue(mark, end);  // a queued write may clear the overrides, and this mark with them
  });
}

}  // namespace duet::node

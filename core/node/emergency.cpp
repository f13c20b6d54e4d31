// SPDX-License-Identifier: Apache-2.0
// An administrator's word to one node while the other is in doubt: it is off (E6), leave it alone (S3b), its
// configuration is the right one (S3d). Nothing of this needs the stream.
#include <fmt/core.h>

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/node/impl.hpp"

namespace duet {

namespace {

const StopFencing* stop_fencing_of(const AdminRequest& request) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  return action == nullptr ? nullptr : std::get_if<StopFencing>(action);
}

/// What ends the fencing of a node that is not lost. Empty: it ends by itself, a request is not repeated.
std::string way_out(CauseKind cause, const std::string& name) {
  if (cause == CauseKind::administrator) return {};
  if (cause == CauseKind::silent) return fmt::format("on {}: systemctl restart duetd", name);
  return "duet property set maintenance-mode=true";
}

}  // namespace

void NodeCore::Impl::confirm_fenced(std::uint64_t client, NodeId target) {
  const auto node = state_.nodes.find(target);
  if (node == state_.nodes.end() || target == identity_.id) {
    return answer_error(client, {Errc::not_found, "only the other node of the cluster can be confirmed", {}, {}});
  }
  const std::string name = name_of(target);
  const auto heard = heard_.find(target);
  const bool mute = awaiting_hellos_ && now_ - view_changed_ >= limits::peer_silence;
  if (in_view(target) && !solo_stream_ && !(mute && (heard == heard_.end() || heard->second < view_changed_))) {
    return answer_error(
        client, {Errc::refused, fmt::format("{} is in the cluster and responding, so it is not off", name), {}, {}});
  }
  // Evidence that opened no solo epoch (fencing switched off, our own restart since): the word opens one. What a node
  // left running when it left, the word ends, too, and a fork.
  if (node->second.evidence && state_.solo && node->second.evidence->left_running.empty() && !state_.fork)
    return answer_error(client, {Errc::unchanged, fmt::format("{} is known to be down", name), {}, {}});
  if (evidence_pending_)
    return answer_error(client, {Errc::busy, "the node is already being recorded as down", {}, "try again"});
  fencer_.target_is_down();  // now: while the disk writes no cause holds, and the request is cancelled
  record_evidence({EvidenceKind::administrator,
                   target,
                   node->second.incarnation.boot,
                   "",
                   fmt::format("confirmed on {}", identity_.name),
                   {}},
                  client);
  fenced_event_ = FenceEvent{evidence_pending_->evidence.id,
                             target,
                             identity_.id,
                             node->second.incarnation.boot,
                             CauseKind::administrator,
                             FenceAction::off,
                             FenceOutcome::succeeded,
                             manual_confirmation_device,
                             "confirmed by an administrator",
                             1,
                             wall_.unix_ms};
}

/// Kept with the overrides: the word holds over a restart of duetd, and every status shows it.
void NodeCore::Impl::stop_fencing(std::uint64_t client, AdminRequest request, NodeId target) {
  const auto progress = fencer_.progress(now_);
  if (fencing_is_stopped(target)) {
    return answer_error(client,
                        {Errc::unchanged, fmt::format("fencing of {} is already cancelled", name_of(target)), {}, {}});
  }
  if (!progress || progress->target != target) {
    return answer_error(client,
                        {Errc::refused, fmt::format("{} is not being fenced", name_of(target)), {}, "duet status"});
  }
  if (!commit_obstacle()) {  // the word would be forgotten at once, as for one that is back: see maintain_overrides()
    const auto cause = current_cause();
    return answer_error(client,
                        {Errc::refused,
                         fmt::format("{} is still reachable: its fencing cannot be cancelled while the cause persists",
                                     name_of(target)),
                         cause ? cause->why : "", way_out(progress->cause, name_of(target))});
  }
  request.body = ClusterAction{StopFencing{target, state_.nodes[target].incarnation.boot}};
  persist({StoreOverride{request}}, [this, client, request, target](bool ok, const std::string& error) {
    if (!ok)
      return answer_error(client, {Errc::storage, "the request could not be stored, nothing was changed", error, {}});
    overrides_.push_back(request);
    if (!owed_.empty()) store_overrides();  // see try_override()
    log(Level::warning, fmt::format("fencing of {} was cancelled by {}", name_of(target), request.author));
    tell_request(identity_.id, request);
    answer(client, AdminReply{std::nullopt, chain_.committed().position, {}, {}});
  });
}

bool NodeCore::Impl::fencing_is_stopped(NodeId target) const {
  const auto node = state_.nodes.find(target);
  return std::any_of(overrides_.begin(), overrides_.end(), [&](const AdminRequest& request) {
    const StopFencing* stop = stop_fencing_of(request);
    return stop != nullptr && stop->target == target && node != state_.nodes.end() &&
           stop->boot == node->second.incarnation.boot;
  });
}

void NodeCore::Impl::resume_fencing() {
  const auto stops = [](const AdminRequest& request) { return stop_fencing_of(request) != nullptr; };
  if (std::erase_if(overrides_, stops) == 0) return;
  store_overrides();
  ++generation_;
}

bool NodeCore::Impl::gave_up_branch() const {
  return std::any_of(overrides_.begin(), overrides_.end(), [](const AdminRequest& request) {
    const auto* action = std::get_if<ClusterAction>(&request.body);
    return action != nullptr && std::holds_alternative<GiveUpBranch>(*action);
  });
}

void NodeCore::Impl::keep_branch() {
  if (!gave_up_branch()) return;
  log(Level::notice, "keeping the configuration of this node: there is no other configuration to adopt");
  overrides_.clear();
  store_overrides();
  damaged_.clear();
}

/// The process ends, and its next life joins as one that has missed everything; what runs here is found by its probes.
/// Until then only a mark is stored: the own commits go when those of the other node come, so that two nodes which give
/// up theirs at the same moment do not lose both. The store keeps them for people.
void NodeCore::Impl::give_up_branch(std::uint64_t client, const AdminRequest& request) {
  const auto other = peer();
  if (!state_.fork || !other) {
    return answer_error(client, {Errc::refused, "the configurations have not forked", {}, "duet status"});
  }
  if (!in_view(*other)) {
    return answer_error(client,
                        {Errc::refused,
                         fmt::format("cannot adopt the configuration of {}: it is not in the cluster", name_of(*other)),
                         {},
                         fmt::format("on {}: systemctl start duetd", name_of(*other))});
  }
  // The fork was found in an earlier view: by now the other one may have given up its branch; one of both must stay.
  if (awaiting_hellos_ || syncing_) {
    return answer_error(
        client, {Errc::busy, fmt::format("{} has not reported its configuration yet", name_of(*other)),
                 "if it has discarded its own configuration, the one on this node is the only copy", "duet status"});
  }
  const auto end = [this, client, other = name_of(*other)] {
    answer(client, AdminReply{});
    end_process(fmt::format("joining again, with the configuration of {}", other));
  };
  const std::vector<StoreRecord> mark{StoreClearOverrides{}, StoreOverride{request}};
  persist(mark, [this, client, mark, end](bool ok, const std::string& error) {
    if (!ok)
      return answer_error(client, {Errc::storage, "the request could not be stored, nothing was changed", error, {}});
    if (owed_.empty()) return end();
    owe(mark, end);  // what is on its way may say that earlier words are gone, and would take this one, too
  });
}

}  // namespace duet

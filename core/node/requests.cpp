// SPDX-License-Identifier: Apache-2.0
// See requests.hpp.
#include "core/node/requests.hpp"

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/admin/agent_input.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/config_codec.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/members.hpp"
#include "core/node/config/large_proposals.hpp"
#include "core/node/config/provisional_standby.hpp"
#include "core/node/services/older_peer.hpp"

namespace duet::node {

namespace {

Error no_corosync() {
  return {Errc::no_quorum, "there is no connection to corosync", {}, "systemctl start corosync"};
}

Error does_not_exist(const ObjectId& id) {
  return {Errc::not_found, formatted("'{}' does not exist", id), {}, {}};
}

}  // namespace

void RequestHandler::ask(ClientId client, const AdminRequest& request) {
  if (!step_.knows_boot()) {
    answer_error(client, {Errc::busy, "this node is starting: duet-execd is not connected yet", {}, "try again"});
  } else if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&request.body)) {
    ask_edit(client, request, *edits);
  } else {
    ask_action(client, request, std::get<ClusterAction>(request.body));
  }
}

void RequestHandler::ask_edit(ClientId client, const AdminRequest& request, const std::vector<ConfigEdit>& edits) {
  const bool provisional = is_provisional(state_, request) && config_.overrides().empty();
  auto obstacle = provisional ? std::nullopt : config_.commit_obstacle();
  if (!obstacle && !channel_.can_send()) obstacle = no_corosync();
  // A dry run meets the same refusals, but shows a change that needs --yes instead of asking for it.
  const auto edited = request.dry_run ? apply_edits(config_.effective(), edits, true)
                                      : changed_by(request, config_.effective(), config_.entry().unconfirmed);
  // A mistake is reported here, even when no commit is possible. But the peer may have acknowledged what is only
  // prepared here, or more if this node was away, so "unchanged" takes the way of a change (S21).
  const bool mistake =
      !edited && edited.error().code != Errc::unchanged && (obstacle || provisional || !state_.prepared);
  if (mistake || (request.dry_run && !edited)) return answer_error(client, edited.error());
  if (auto refusal = transport_refusal(request, edited)) return answer_error(client, std::move(*refusal));
  if (auto refusal = edited ? agent_input_refusal(config_.effective(), *edited) : std::nullopt) {
    return answer_error(client, std::move(*refusal));
  }
  if (obstacle) {
    const ClusterConfig& after = edited ? *edited : config_.effective();
    if (!overrides_.allows(request, after)) return answer_error(client, std::move(*obstacle));
    if (!request.dry_run) return overrides_.add(client, request, after);
    AdminReply reply = new_reply();
    reply.emergency = true;
    return answer(client, std::move(reply));
  }
  if (!request.dry_run) return requests_.add(client, request);
  auto running =
      request.stops_first ? clone_obstacle(config_.committed(), state_, *edited) : commits_.running_obstacle(*edited);
  if (running) return answer_error(client, std::move(*running));
  answer(client, new_reply());
}

/// Why the change cannot be sent to the peer.
std::optional<Error> RequestHandler::transport_refusal(const AdminRequest& request,
                                                       const Result<ClusterConfig>& edited) const {
  if (auto error = edited ? too_new_to_commit(step_.identity().features, state_, *edited) : std::nullopt) return error;
  if (const auto messages = messages_for({UINT64_MAX, request}); !messages) return messages.error();
  // A larger configuration could be neither restored nor given to a node that joins.
  const std::size_t size = edited ? encode(*edited).size() : 0;
  if (size <= limits::config_size || size <= encode(config_.effective()).size()) return std::nullopt;
  return Error{Errc::limit, "the configuration would be too large",
               formatted("at most {} MiB", limits::config_size >> 20U), "keep long values in files on the nodes"};
}

void RequestHandler::ask_action(ClientId client, const AdminRequest& request, const ClusterAction& action) {
  if (request.dry_run) {
    return answer_error(client,
                        {Errc::refused, "an action has no dry run in the daemon", {}, "duet why, duet --dry-run"});
  }
  if (const auto* trial = std::get_if<TryDevice>(&action)) return trials_.ask(client, *trial);
  if (const auto* off = std::get_if<ConfirmFenced>(&action)) return emergency_.confirm_fenced(client, off->target);
  if (const auto* stop = std::get_if<StopFencing>(&action)) {
    return emergency_.cancel_fencing(client, request, stop->target);
  }
  if (std::holds_alternative<GiveUpBranch>(action)) return emergency_.give_up_branch(client, request);
  if (auto refusal = action_refusal(action)) return answer_error(client, std::move(*refusal));
  requests_.add(client, request);
}

std::optional<Error> RequestHandler::action_refusal(const ClusterAction& action) const {
  const ClusterConfig& config = config_.effective();
  if (const auto* wanted = std::get_if<MoveResource>(&action)) {
    if (auto obstacle = move_obstacle(config, state_, *wanted, view_.may_decide())) return obstacle;
  }
  if (const auto* fence = std::get_if<FenceNode>(&action)) {
    const Node* target = config.node(fence->target);
    if (target == nullptr) return Error{Errc::not_found, "there is no such node", {}, {}};
    if (!node_covered(config, *target, state_)) {
      return Error{Errc::refused,
                   formatted("no fence device covers {}", target->name),
                   {},
                   config.devices.empty() ? "duet stonith create ID AGENT pcmk_host_map=\"NODE:PLUG;NODE:PLUG\""
                                          : cover_fix(config, target->id)};
    }
  }
  if (std::holds_alternative<ClaimLeave>(action) && state_.level < leave_claim_minor)
    return Error{Errc::refused, "the other node runs an older version"};
  return channel_.can_send() ? std::nullopt : std::optional{no_corosync()};
}

void RequestHandler::apply(StateWriter& writer, NodeId origin, const Propose& proposal, const ClusterAction& action) {
  // These change nothing, and what follows them has an event of its own.
  if (!std::holds_alternative<RenewReadiness>(action) && !std::holds_alternative<ClaimLeave>(action))
    events_.request(config_.committed(), origin, proposal.body);
  if (const auto* fence = std::get_if<FenceNode>(&action)) return order_fencing(origin, proposal.request, *fence);
  AdminReply reply = new_reply();
  if (const auto* wanted = std::get_if<MoveResource>(&action)) {
    reply.error = move(writer, *wanted);
  } else if (const auto* cleanup = std::get_if<CleanupResource>(&action)) {
    reply.error = clean_up(writer, *cleanup);
  } else if (const auto* clear = std::get_if<ClearFenceHistory>(&action)) {
    history_.clear(clear->target);
  } else if (const auto* claim = std::get_if<ClaimLeave>(&action)) {
    reply.error = claim_leave(claim->node);
  }
  if (origin == self()) requests_.finish(proposal.request, std::move(reply));
}

void RequestHandler::order_fencing(NodeId origin, std::uint64_t number, const FenceNode& fence) {
  const Node* target = config_.effective().node(fence.target);
  const Instant until = now() + (target == nullptr ? answer_within : fence_request_limit(config_.effective(), *target));
  if (origin == self()) requests_.await_fencing(number, fence.target, until);
  manual_.order(fence, until);
  if (fence.target == self()) return;
  config_.resume_fencing();
  fencer_.retry_now(now());
}

std::optional<Error> RequestHandler::move(StateWriter& writer, const MoveResource& request) {
  const ClusterConfig& config = config_.committed();
  if (primitives_of(config, request.id).empty()) return does_not_exist(request.id);
  writer.prefer_node(config, request);
  return std::nullopt;
}

std::optional<Error> RequestHandler::clean_up(StateWriter& writer, const CleanupResource& request) {
  const ClusterConfig& config = config_.committed();
  if (request.id && primitives_of(config, *request.id).empty()) return does_not_exist(*request.id);
  if (!request.id && request.refresh && request.node.value_or(self()) == self()) resources_.forget_orphans();
  writer.clean_up(config, request);
  return std::nullopt;
}

std::optional<Error> RequestHandler::claim_leave(NodeId node) {
  if (leave_claim_ && leave_claim_->node != node && now() < leave_claim_->until) {
    const NodeState& first = state_.node(leave_claim_->node);
    if (first.membership == Membership::joined && !first.leaving && first.incarnation == leave_claim_->incarnation)
      return Error{Errc::busy, formatted("another command is about to stop {}", name_of(leave_claim_->node))};
  }
  leave_claim_ = LeaveClaim{node, state_.node(node).incarnation, now() + ClaimLeave::lease};
  return std::nullopt;
}

}  // namespace duet::node

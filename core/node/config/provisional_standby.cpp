// SPDX-License-Identifier: Apache-2.0
// See provisional_standby.hpp.
#include "core/node/config/provisional_standby.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/options/option_names.hpp"

namespace duet::node {

namespace {

constexpr Duration standby_commit_retry = 2s;

/// Null if the request changes more than standby, or needs a commit: for a rollback, or as one of several steps.
const SetNodeAttributes* standby_edit(const AdminRequest& request) {
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&request.body);
  if (edits == nullptr || edits->size() != 1 || request.based_on || request.confirm_within ||
      request.verdict != Verdict::none)
    return nullptr;
  const auto* edit = std::get_if<SetNodeAttributes>(&edits->front());
  return edit != nullptr && edit->values.size() == 1 && edit->values.contains(standby_name) ? edit : nullptr;
}

std::optional<NodeId> member_without_store(const ClusterState& state) {
  for (const auto& [id, node] : state.nodes) {
    if (node.membership != Membership::absent && node.in_ledger && node.fitness.lacks(Ability::store)) return id;
  }
  return std::nullopt;
}

}  // namespace

bool is_provisional(const ClusterState& state, const AdminRequest& request) {
  // The state of a node that is alone may be replaced by its peer's. A fit node that is still joining may be waiting
  // for the failing disk, and could not take over.
  const auto is_member = [](const auto& node) {
    const NodeState& one = node.second;
    return one.membership == Membership::joined ||
           (one.membership == Membership::present && one.fitness.lacks(Ability::store));
  };
  const bool lasts = !state.fork && std::ranges::all_of(state.nodes, is_member);
  const SetNodeAttributes* edit = standby_edit(request);
  if (edit == nullptr || !member_without_store(state)) return false;
  return lasts || follows_provisional(state, request);
}

bool follows_provisional(const ClusterState& state, const AdminRequest& request) {
  const SetNodeAttributes* edit = standby_edit(request);
  return edit != nullptr &&
         std::ranges::any_of(edit->nodes, [&](NodeId id) { return state.node(id).provisional_standby.has_value(); });
}

void ProvisionalStandby::apply(StateWriter& writer, NodeId origin, const Propose& proposal) {
  const SetNodeAttributes& edit = *standby_edit(proposal.body);
  for (const NodeId id : edit.nodes) {
    if (state_.nodes.contains(id)) writer.set_provisional_standby(id, node_options({id, {}, edit.values}).standby);
  }
  const std::vector<Node> before = config_.effective().nodes;
  config_.refresh();
  observers_.notify(&Observer::on_config_changed);
  if (config_.effective().nodes != before) events_.request(config_.committed(), origin, proposal.body);
  if (origin != self()) return;
  AdminReply reply = new_reply();
  reply.emergency = true;
  reply.notes.push_back(
      formatted("in effect, but not saved until {} can store changes; a restart of duetd before that may undo it",
                name_of(*member_without_store(state_))));
  requests_.finish(proposal.request, std::move(reply));
}

void ProvisionalStandby::yield_to(StateWriter& writer, const std::vector<ConfigEdit>& edits) {
  for (const ConfigEdit& one : edits) {
    const auto* edit = std::get_if<SetNodeAttributes>(&one);
    if (edit == nullptr || !edit->values.contains(standby_name) || state_.prepared) continue;
    for (const NodeId id : edit->nodes) {
      if (state_.node(id).provisional_standby != !node_options({id, {}, edit->values}).standby) continue;
      writer.set_provisional_standby(id, std::nullopt);
      config_.refresh();
      observers_.notify(&Observer::on_config_changed);
    }
  }
}

void ProvisionalStandby::settle(StateWriter& writer) {
  if (state_.prepared) return;  // the prepared entry may set the opposite standby value
  for (const Node& node : config_.committed().nodes) {
    const auto& wanted = state_.node(node.id).provisional_standby;
    if (!wanted || *wanted != node_options(node).standby) continue;
    writer.set_provisional_standby(node.id, std::nullopt);
    config_.refresh();
  }
}

void ProvisionalStandby::poll() {
  for (const auto& [id, node] : state_.nodes) {
    if (!node.provisional_standby || now() < next_proposal_) continue;
    if (member_without_store(state_) || !requests_.may_propose_unattended()) return;
    const bool standby = *node.provisional_standby;
    requests_.propose_unattended(
        formatted("node {} {} (given while it could not be stored)", standby ? "standby" : "unstandby", name_of(id)),
        {SetNodeAttributes{{id}, {{standby_name, standby ? "on" : ""}}}}, Verdict::none);
    next_proposal_ = now() + standby_commit_retry;
  }
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// Checks the invariants of the shared state, which hold between any two steps of a node.
#include <algorithm>

#include "core/base/concat.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/model/state/state.hpp"

namespace duet {

namespace {

bool are_distinct_nodes(const ClusterState& state, const std::vector<NodeId>& nodes) {
  return std::ranges::all_of(nodes,
                             [&](NodeId id) { return state.nodes.contains(id) && std::ranges::count(nodes, id) == 1; });
}

const char* node_contradiction(const ClusterState& state, NodeId id, const NodeState& node) {
  if (node.joined_at > state.join_counter) return "its join number has not been given out";
  const auto has_same_number = [&](const auto& other) { return other.second.joined_at == node.joined_at; };
  if (node.joined_at != 0 && std::ranges::count_if(state.nodes, has_same_number) > 1)
    return "its join number is not unique";
  if (!are_distinct_nodes(state, node.join_acks)) return "its join is acknowledged twice, or by an unknown node";
  if (node.membership != Membership::absent && node.incarnation.boot.get().empty()) return "a member has no boot";
  if (node.membership == Membership::joined) {
    if (node.joined_at == 0 || !node.reported || !node.in_ledger) return "it has skipped a step of its join";
    if (node.unclean) return "a joined node is unclean";
  }
  if (!node.evidence) return nullptr;
  if (node.evidence->node != id || node.evidence->boot != node.incarnation.boot)
    return "its evidence is about another boot";
  return node.membership != Membership::absent || node.unclean ? "it is down, but a member or unclean" : nullptr;
}

const char* place_contradiction(const ClusterState& state, const ObjectId& id, NodeId node, const ResourceOnNode& on) {
  if (!state.nodes.contains(node)) return "the node is unknown";
  if (on.may_run) {
    const auto& evidence = state.node(node).evidence;
    if (evidence && !std::ranges::binary_search(evidence->left_running, id)) return "it may run on a node that is down";
  } else {
    if (on.activity == Activity::running || on.activity == Activity::failed)
      return "it is active outside the may-run set";
    if (on.pending && acquires(on.pending->action)) return "it is ordered to start outside the may-run set";
    if (on.may_be_promoted) return "it may be promoted outside the may-run set";
    if (on.stop_failed) return "its stop has failed outside the may-run set";
  }
  if (on.promotion != Promotion::none && !on.may_be_promoted) return "it is promoted outside the may-be-promoted set";
  if (on.pending && on.pending->id.epoch > state.stream_epoch) return "its order is of a future epoch";
  for (const FailureRecord& failure : on.failures) {
    const auto is_same = [&](const FailureRecord& other) {
      return other.action == failure.action && other.interval == failure.interval;
    };
    if (std::ranges::count_if(on.failures, is_same) > 1) return "an operation has two failure records";
  }
  return nullptr;
}

}  // namespace

std::string ClusterState::contradiction() const {
  for (const auto& [id, member] : nodes) {
    if (const char* text = node_contradiction(*this, id, member)) return concat("node ", id.get(), ": ", text);
  }
  for (const auto& [id, resource] : resources) {
    if (resource.change && !resource.cloned) return id + ": only a clone has role changes";
    for (const auto& [where, on] : resource.on) {
      if (const char* text = place_contradiction(*this, id, where, on))
        return concat(id, " on node ", where.get(), ": ", text);
    }
  }
  if (solo && joined().size() > 1) return "a node commits alone although both have joined";
  if (prepared && !are_distinct_nodes(*this, prepared->acked))
    return "an entry is acknowledged twice, or by an unknown node";
  return fencing.size() > limits::fencing_history ? "the fencing history is too long" : "";
}

void ClusterState::check() const {
  if (const std::string text = contradiction(); !text.empty()) invariant_failed(text.c_str(), __FILE__, __LINE__);
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// The changes of nodes, evidence and epochs. See writer.hpp.
#include <algorithm>

#include "core/replica/membership.hpp"
#include "core/state/writer.hpp"

namespace duet {

namespace {

constexpr const char* not_seen_since_start = "not seen since this node started";

}  // namespace

void StateWriter::load_members(const StoreImage& stored, NodeId self) {
  auto& nodes = edit().nodes;
  for (const StoreJoin& join : stored.joins) {
    const auto node = nodes.find(join.node);
    if (node == nodes.end()) continue;
    node->second.incarnation = join.incarnation;
    node->second.in_ledger = true;
  }
  for (const Evidence& evidence : stored.evidence) apply_evidence(evidence);
  for (const auto& [id, node] : nodes) {
    if (node.in_ledger && !node.evidence) mark_lost(id, id != self, not_seen_since_start);
  }
}

/// Since the boot that recorded the evidence, the peer may have returned and continued alone. Its duetd may be down
/// just now: corosync then sees the machine and grants quorum, but no message from the peer arrives.
std::optional<Evidence> StateWriter::doubt_old_evidence(NodeId self, const BootId& boot) {
  std::optional<Evidence> doubted;
  for (auto& [id, node] : edit().nodes) {
    if (id == self || !node.evidence || node.evidence->author == RecordAuthor::of(self, boot)) continue;
    doubted = std::exchange(node.evidence, std::nullopt);
    mark_lost(id, true, not_seen_since_start);
  }
  return doubted;
}

/// This node was set up alone. The peer may still have received the configuration and continued alone: E7 applies only
/// to a boot from which this node has received a message.
void StateWriter::doubt_unknown_boot(NodeId id) {
  const NodeState& node = read().node(id);
  if (node.in_ledger || node.evidence) return;
  enter_in_ledger(id);
  mark_lost(id, true, not_seen_since_start);
}

void StateWriter::recall_peer(NodeId id, const Handover& handover) {
  ClusterState& state = edit();
  NodeState& node = state.nodes[id];
  node.unclean = handover.machine_lost;
  node.in_corosync = !handover.machine_lost;
  node.why = handover.machine_lost ? "peer is no longer part of the cluster" : "not heard since duetd restarted here";
  node.fitness.sbd = handover.peer_sbd;
  for (const ObjectId& name : handover.not_on_peer) {
    const auto resource = state.resources.find(name);
    if (resource != state.resources.end()) resource->second.on[id].may_run.reset();
  }
  for (const ObjectId& name : handover.instances) {
    const auto resource = state.resources.find(name);
    if (resource != state.resources.end()) resource->second.on[id].sibling_ran = true;
  }
  for (const ObjectId& name : handover.took_over) {
    const auto resource = state.resources.find(name);
    if (resource == state.resources.end()) continue;
    for (auto& [other, on] : resource->second.on) on.took_over = other != id;
  }
}

void StateWriter::next_epoch() {
  ++edit().stream_epoch;
}

void StateWriter::raise_epoch_to(std::uint32_t epoch) {
  if (epoch > read().stream_epoch) edit().stream_epoch = epoch;
}

void StateWriter::set_solo(bool solo) {
  edit().solo = solo;
}

std::optional<BootId> StateWriter::begin_incarnation(NodeId node, const Incarnation& incarnation) {
  return duet::begin_incarnation(edit(), node, incarnation);
}

void StateWriter::assign_join_number(NodeId id) {
  if (read().node(id).joined_at != 0) return;
  ClusterState& state = edit();
  state.nodes[id].joined_at = ++state.join_counter;
}

void StateWriter::enter_in_ledger(NodeId node) {
  edit().nodes[node].in_ledger = true;
}

void StateWriter::enter_probed_in_ledger() {
  for (const auto& [id, node] : read().nodes) {
    if (node.in_ledger) continue;
    // E7 must not discard what a probe has found on a node that will not complete its join.
    const auto may_run = [this, member = id](const auto& resource) {
      const ResourceOnNode* on = read().find(resource.first, member);
      return on != nullptr && on->may_run;
    };
    const bool holds_something = node.fitness.lacks(Ability::join) && std::ranges::any_of(read().resources, may_run);
    if (holds_something || ready_to_join(read(), id)) enter_in_ledger(id);
  }
}

void StateWriter::begin_common_state(std::uint16_t level) {
  ClusterState& state = edit();
  state.level = level;
  if (state.prepared) state.prepared->acked.clear();
}

void StateWriter::await_donor(NodeId donor, const Incarnation& incarnation) {
  NodeState& node = edit().nodes[donor];
  node.incarnation = incarnation;
  node.membership = Membership::present;
  node.in_ledger = true;
  node.in_corosync = true;
  node.evidence.reset();
}

void StateWriter::install_snapshot(ClusterState snapshot) {
  edit() = std::move(snapshot);
}

bool StateWriter::set_split(NodeId node, SplitRecord split) {
  if (read().node(node).split == split) return false;
  edit().nodes[node].split = split;
  return true;
}

void StateWriter::apply_join_report(NodeId node, const JoinReport& report) {
  duet::apply_join_report(edit(), node, report);
}

bool StateWriter::acknowledge_join(NodeId sender, const JoinRecorded& recorded) {
  const NodeState& node = read().node(recorded.member);
  if (node.incarnation != recorded.incarnation || node.membership != Membership::present) return false;
  const auto has_it = [&](NodeId member) { return std::ranges::contains(node.join_acks, member); };
  if (!has_it(sender)) edit().nodes.at(recorded.member).join_acks.push_back(sender);
  if (!std::ranges::all_of(present_nodes(read()), has_it)) return false;
  complete_join(edit(), recorded.member);
  return true;
}

void StateWriter::set_awaits_unfencing(NodeId node, bool awaits) {
  if (read().node(node).awaits_unfencing != awaits) edit().nodes[node].awaits_unfencing = awaits;
}

bool StateWriter::set_fitness(NodeId node, const Fitness& fitness) {
  if (read().node(node).fitness == fitness) return false;
  edit().nodes[node].fitness = fitness;
  return true;
}

void StateWriter::set_provisional_standby(NodeId node, std::optional<bool> standby) {
  edit().nodes[node].provisional_standby = standby;
}

void StateWriter::mark_leaving(const ClusterConfig& config, NodeId id) {
  ClusterState& state = edit();
  NodeState& node = state.nodes[id];
  if (!node.leaving) look_before_leaving(state, config, id);
  node.leaving = true;
  node.why = "is shutting down";
}

void StateWriter::mark_disconnected(NodeId self) {
  edit().nodes[self].membership = Membership::absent;
}

void StateWriter::mark_lost(NodeId node, bool node_down, std::string why) {
  duet::mark_lost(edit(), node, node_down, std::move(why));
}

void StateWriter::mark_node_down(NodeId node) {
  duet::mark_node_down(edit(), node);
}

void StateWriter::apply_evidence(const Evidence& evidence) {
  duet::apply_evidence(edit(), evidence);
}

void StateWriter::withdraw_evidence(NodeId node) {
  duet::withdraw_evidence(edit(), node);
}

}  // namespace duet

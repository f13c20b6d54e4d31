// SPDX-License-Identifier: Apache-2.0
// May-run sets and evidence. The rule behind all of it: when in doubt, a boot may run everything.
#include "core/replica/membership.hpp"

#include <algorithm>
#include <limits>

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/migration.hpp"

namespace duet {

namespace {

/// Later than every order of this stream epoch, earlier than every order of the next one.
OpId end_of_epoch(std::uint32_t epoch) {
  return {epoch, std::numeric_limits<std::uint32_t>::max(), NodeId{std::numeric_limits<std::uint32_t>::max()}};
}

/// A joined node still counts as running it and no order for it is open there. Nobody else can have been told to start
/// it then: that takes a result of this node which says that it is stopped, and until this node has heard its own
/// result the order that led to it is pending.
bool held_elsewhere(const ClusterState& state, const ResourceState& resource, NodeId lost) {
  if (resource.cloned && !mutant::active("RM6")) return false;
  return std::any_of(resource.on.begin(), resource.on.end(), [&](const auto& item) {
    const auto& [id, on] = item;
    const auto node = state.nodes.find(id);
    return id != lost && node != state.nodes.end() && node->second.membership == Membership::joined && !on.pending &&
           on.may_run && on.may_run->boot == node->second.incarnation.boot;
  });
}

void may_run_everything(ClusterState& state, NodeId node, const BootId& boot) {
  for (auto& [id, resource] : state.resources) {
    ResourceOnNode& on = resource.on[node];
    on.may_run = MayRun{boot, end_of_epoch(state.stream_epoch)};
    on.pending.reset();
    on.probed = false;
  }
}

bool in_maintenance(const ClusterConfig& config, const ClusterOptions& cluster, NodeId id) {
  const Node* node = config.node(id);
  return cluster.maintenance_mode || (node != nullptr && node_options(*node).maintenance);
}

/// What is known of a resource on this node is out of date. A probe tells; a lost node may run it until there is one.
void look_again(ClusterState& state, NodeId id, ResourceOnNode& on) {
  const NodeState& node = state.nodes[id];
  if (node.membership != Membership::absent) {
    on.probed = false;                                                          // behind what goes on there
    if (on.pending && on.pending->action == Action::probe) on.pending.reset();  // it may have looked before
  } else if (node.in_ledger && !node.evidence && !on.may_run) {
    on.may_run = MayRun{node.incarnation.boot, end_of_epoch(state.stream_epoch)};
  }
}

/// Whether the node would be fenced only for what a monitor or probe has seen. A failed stop is a reason of its own.
bool is_fenced_for_a_check(const ClusterConfig& config, const Primitive& primitive, const ResourceOnNode& on) {
  const auto fences = [&](const FailureRecord& failure) {
    return (failure.action == Action::monitor || failure.action == Action::probe) &&
           on_fail(config, primitive, "monitor", failure.interval) == OnFail::fence;
  };
  return std::ranges::any_of(on.failures, fences) && !on.stop_failed &&
         !std::ranges::contains(on.failures, Action::stop, &FailureRecord::action);
}

/// Where the resource may run, a stop precedes any start elsewhere. An operation that is under way gives a new result.
void look_where_idle(const ClusterState& state, ResourceState& resource) {
  for (auto& [id, on] : resource.on) {
    if (state.node(id).membership == Membership::joined && !on.may_run && !on.pending) on.probed = false;
  }
}

/// A move to a node that has gone is over: it would take place when the node is back, unexpectedly. A node whose
/// duetd is only being replaced has not gone.
void give_up_moves(ClusterState& state, NodeId target) {
  for (auto& [id, resource] : state.resources) {
    if (resource.preferred == target) resource.preferred.reset();
  }
}

/// Nothing is known any more, and nothing runs: a boot ended.
void forget_boot(ClusterState& state, NodeId node, bool ends_takeovers = true) {
  for (auto& [id, resource] : state.resources) {
    const ResourceOnNode& lost = resource.on[node];
    const bool had_role = lost.may_be_promoted || lost.departure == Departure::promoted;
    for (const auto& [other, on] : resource.on) {
      const bool is_replica = other != node && on.activity == Activity::running && on.promotion == Promotion::none;
      if (is_replica && had_role) resource.successor = other;
    }
    resource.forget_boot(node, ends_takeovers);
  }
}

}  // namespace

bool has_had_a_boot(const NodeState& node) {
  return node.in_ledger || !node.incarnation.boot.get().empty();
}

void sync_with_config(ClusterState& state, const ClusterConfig& config) {
  std::erase_if(state.resources, [&](const auto& item) { return config.primitive(item.first) == nullptr; });
  for (const Node& node : config.nodes) state.nodes[node.id];
  for (const Primitive& primitive : config.primitives) {
    ResourceState& resource = state.resources[primitive.id];
    resource.cloned = config.clone_around(primitive.id) != nullptr;
    if (resource.change && !is_notified(config, primitive)) resource.change.reset();
    for (const Node& node : config.nodes) {
      const auto [item, added] = resource.on.try_emplace(node.id);
      if (!added) continue;
      // A resource that did not exist before: a lost node never got an order for it, so it is no candidate there, but
      // every node in the view is probed first (S10).
      item->second.activity = Activity::unknown;
      // Unless it has left an orphan of that name running.
      const auto& evidence = state.nodes[node.id].evidence;
      if (evidence && std::ranges::binary_search(evidence->left_running, primitive.id)) {
        item->second.may_run = MayRun{evidence->boot, end_of_epoch(state.stream_epoch)};
      }
    }
  }
}

void look_after_maintenance(ClusterState& state, const ClusterConfig& before, const ClusterConfig& now) {
  const ClusterOptions options_before = cluster_options(before);
  const ClusterOptions options_now = cluster_options(now);
  for (const Primitive& primitive : now.primitives) {
    const auto resource = state.resources.find(primitive.id);
    if (resource == state.resources.end()) continue;
    auto& places = resource->second.on;
    const auto is_managed_again = [&](NodeId id) {
      return is_left_alone(before, options_before, primitive.id, id) &&
             !is_left_alone(now, options_now, primitive.id, id);
    };
    // What stays unmanaged may have been moved in a maintenance, too, and others depend on it.
    const bool ended = std::any_of(places.begin(), places.end(), [&](const auto& place) {
      return is_managed_again(place.first) ||
             (is_left_alone(before, options_before, primitive.id, place.first) &&
              in_maintenance(before, options_before, place.first) && !in_maintenance(now, options_now, place.first));
    });
    if (!ended) continue;
    for (auto& [id, on] : places) {
      look_again(state, id, on);
      // An administrator may have repaired the resource, so the probe decides.
      if (is_managed_again(id) && is_fenced_for_a_check(now, primitive, on)) resource->second.forget_failures(id);
    }
  }
}

void look_before_leaving(ClusterState& state, const ClusterConfig& config, NodeId node) {
  const ClusterOptions options = cluster_options(config);
  for (auto& [id, resource] : state.resources) {
    ResourceOnNode& on = resource.on[node];
    const auto left_alone = [&, &name = id](const Node& one) {
      return (one.id == node || !on.may_run) && is_left_alone(config, options, name, one.id);
    };
    if (!on.pending && std::ranges::any_of(config.nodes, left_alone)) on.probed = false;
  }
}

void look_beside_joiner(ClusterState& state, const ClusterConfig& config, const ObjectId& resource, NodeId joiner) {
  if (is_left_alone(config, cluster_options(config), resource, joiner)) return;  // both look when that ends
  look_where_idle(state, state.resources.at(resource));
}

void look_before_retry(ClusterState& state, const ClusterConfig& config, const std::vector<ObjectId>& resources) {
  for (const ObjectId& id : related_primitives(config, resources)) {
    ResourceState& resource = state.resources[id];
    const bool is_down =
        std::ranges::none_of(resource.on, [](const auto& on) { return on.second.may_run.has_value(); });
    if (is_down || std::ranges::contains(resources, id)) look_where_idle(state, resource);
  }
}

bool has_sibling(const ClusterState& state, const ResourceState& resource, NodeId node) {
  return resource.cloned && std::ranges::any_of(resource.on, [&](const auto& place) {
           const auto& [id, on] = place;
           const bool ran = on.activity == Activity::running || on.needs_stop;
           return id != node && state.node(id).membership == Membership::joined && ran;
         });
}

/// The resource must have been probed on `node`: an administrator may have moved it there in maintenance (S11).
bool stays_down_if_lost(const ClusterState& state, const ResourceState& resource, NodeId node) {
  const auto there = resource.on.find(node);
  const bool known_down = there != resource.on.end() && there->second.probed && !there->second.may_run;
  return known_down && held_elsewhere(state, resource, node);
}

void mark_lost(ClusterState& state, NodeId node, bool node_down, std::string why) {
  NodeState& lost = state.nodes[node];
  lost.membership = Membership::absent;
  lost.reported = false;
  lost.join_acks.clear();
  lost.joined_at = 0;
  lost.in_corosync = !node_down;  // of a machine whose process was in the group, even if it never said hello to us
  lost.why = std::move(why);
  if (node_down) give_up_moves(state, node);
  if (lost.evidence && lost.evidence->boot == lost.incarnation.boot) return;
  if (mutant::active("M04") && !node_down) {
    apply_evidence(state, {EvidenceKind::clean_leave, node, lost.incarnation.boot, "", "", {}});
    return;
  }
  lost.unclean = node_down && has_had_a_boot(lost);
  if (!lost.in_ledger) {  // E7: no start was ever ordered there
    forget_boot(state, node);
    return;
  }
  // What proved that its earlier boot was down says nothing about this one: it may go on alone like we.
  state.solo = false;
  const ClusterState before = state;
  may_run_everything(state, node, lost.incarnation.boot);
  for (auto& [id, resource] : state.resources) {
    ResourceOnNode& on = resource.on[node];
    resource.note_departure(node);
    on.activity = Activity::unknown;
    on.sibling_ran = has_sibling(before, resource, node);
    if (stays_down_if_lost(before, before.resources.at(id), node)) on.may_run.reset();
  }
}

void mark_node_down(ClusterState& state, NodeId node) {
  NodeState& lost = state.nodes[node];
  lost.in_corosync = false;
  if (lost.membership == Membership::absent) give_up_moves(state, node);
  if (lost.membership != Membership::absent || lost.evidence || !has_had_a_boot(lost)) return;
  lost.unclean = true;
  lost.why = "corosync lost it after its duetd had gone";
}

void apply_evidence(ClusterState& state, const Evidence& evidence) {
  NodeState& node = state.nodes[evidence.node];
  if (node.incarnation.boot != evidence.boot && !mutant::active("M14")) return;
  node.evidence = evidence;
  node.fitness = {};
  node.unclean = false;
  node.leaving = false;
  node.reported = false;
  node.join_acks.clear();
  node.joined_at = 0;
  node.membership = Membership::absent;
  // With fencing disabled the node only counts as down, so a takeover is still one when it returns (S26).
  forget_boot(state, evidence.node, evidence.kind != EvidenceKind::fencing_disabled);
  give_up_moves(state, evidence.node);
  for (const ObjectId& id : evidence.left_running) {
    const auto resource = state.resources.find(id);
    if (resource == state.resources.end()) continue;
    ResourceOnNode& on = resource->second.on[evidence.node];
    on.may_run = MayRun{evidence.boot, end_of_epoch(state.stream_epoch)};
    on.activity = Activity::unknown;
  }
}

void withdraw_evidence(ClusterState& state, NodeId id) {
  NodeState& node = state.nodes[id];
  node.evidence.reset();
  node.unclean = !node.in_corosync;
  state.solo = false;
  may_run_everything(state, id, node.incarnation.boot);
}

std::optional<BootId> begin_incarnation(ClusterState& state, NodeId id, const Incarnation& incarnation) {
  NodeState& node = state.nodes[id];
  std::optional<BootId> ended;
  const bool new_boot = node.incarnation.boot != incarnation.boot;
  if (new_boot) {
    const bool settled = node.evidence && node.evidence->left_running.empty();
    if (!node.incarnation.boot.get().empty() && !settled) ended = node.incarnation.boot;
    forget_boot(state, id);
    give_up_moves(state, id);
    std::erase_if(state.attributes,
                  [&](const auto& item) { return item.first.node == id && ends_with_boot(item.first.kind); });
    node.evidence.reset();
    node.in_ledger = false;
  } else if (node.evidence) {
    // The same boot is back after a clean leave: nothing runs but what it left running. After an administrator's word
    // or with fencing switched off nobody knows.
    const bool known = node.evidence->kind == EvidenceKind::clean_leave;
    node.evidence.reset();
    if (!known) may_run_everything(state, id, incarnation.boot);
  }
  if (node.incarnation != incarnation) node.fitness = {};
  node.incarnation = incarnation;
  node.membership = Membership::present;
  node.unclean = false;
  node.in_corosync = true;
  node.leaving = false;
  node.reported = false;
  node.join_acks.clear();
  node.why = "joining: its resources are not probed yet";
  for (auto& [name, resource] : state.resources) {
    if (new_boot && resource.last_node == id) resource.last_node.reset();  // a start there is no restart in place (S6)
    ResourceOnNode& on = resource.on[id];
    on.probed = mutant::active("M13");
    on.sibling_ran = on.waived = false;
    on.hearing = Hearing::none;
    on.pending.reset();
    on.activity = mutant::active("M13") ? Activity::stopped : Activity::unknown;
    for (const auto& [other, there] : resource.on) {
      if (there.transit == Transit::leaving && other != id) expect_migration(state, resource, other);
    }
  }
  return ended;
}

void apply_join_report(ClusterState& state, NodeId id, const JoinReport& report) {
  NodeState& node = state.nodes[id];
  node.reported = !report.more;
  node.awaits_unfencing = true;
  for (const ReportedOp& op : report.operations) {
    const auto found = state.resources.find(op.resource);
    if (found == state.resources.end()) continue;
    ResourceOnNode& on = found->second.on[id];
    on.highest_op = std::max(on.highest_op, op.id);
    if (op.action == Action::migrate_to) expect_migration(state, found->second, id);
    // A probe may have looked before the node was away: the one of the join follows it.
    if (op.begun && !op.outcome && op.id.valid() && op.action != Action::probe) {
      on.pending = PendingOp{op.id, op.action, worded("begun before duetd was restarted")};
      on.may_run = MayRun{node.incarnation.boot, op.id};
    }
  }
  for (const ObjectId& resource : report.stop_failed) {
    const auto found = state.resources.find(resource);
    if (found == state.resources.end()) continue;
    ResourceOnNode& on = found->second.on[id];
    on.stop_failed = true;
    if (!on.may_run) on.may_run = MayRun{node.incarnation.boot, on.highest_op};
  }
  for (const ObjectId& resource : report.caused_fencing) {
    const auto found = state.resources.find(resource);
    if (found == state.resources.end()) continue;
    for (auto& [other, on] : found->second.on) on.caused_fencing = on.caused_fencing || other != id;
  }
  for (const ObjectId& resource : report.took_over) {
    const auto found = state.resources.find(resource);
    if (found != state.resources.end()) found->second.on[id].took_over = true;
  }
  for (const ReportedFailures& reported : report.failures) {
    const auto found = state.resources.find(reported.resource);
    if (found == state.resources.end()) continue;
    ResourceOnNode& on = found->second.on[id];
    on.hard_ban = on.hard_ban || reported.hard_ban;
    for (const FailureRecord& failure : reported.failures) {
      std::erase_if(on.failures, [&](const FailureRecord& known) {
        return known.action == failure.action && known.interval == failure.interval;
      });
      if (failure.action == Action::stop && failure.count == 0) {
        on.stop_failed = false;  // it stays in the may-run set, and the probe of the join follows (S2)
      } else {
        on.failures.push_back(failure);
      }
    }
  }
}

bool ready_to_join(const ClusterState& state, NodeId id) {
  const auto node = state.nodes.find(id);
  if (node == state.nodes.end() || node->second.membership != Membership::present || !node->second.reported)
    return false;
  if (node->second.fitness.lacks(Ability::join)) return false;
  return std::all_of(state.resources.begin(), state.resources.end(), [&](const auto& item) {
    const auto on = item.second.on.find(id);
    if (on == item.second.on.end()) return false;
    // An operation that its report told of, still going on, says enough: it is in the may-run set, and whatever is
    // decided about this resource waits for its end. One slow start must not hold up the node.
    const auto& pending = on->second.pending;
    return on->second.probed || (pending && pending->action != Action::probe);
  });
}

void complete_join(ClusterState& state, NodeId id) {
  NodeState& node = state.nodes[id];
  node.membership = Membership::joined;
  node.why.clear();
  if (node.joined_at == 0) node.joined_at = ++state.join_counter;
  ++state.stream_epoch;
  const bool all_in = std::all_of(state.nodes.begin(), state.nodes.end(),
                                  [](const auto& item) { return item.second.membership == Membership::joined; });
  if (all_in) state.solo = false;
}

std::optional<NodeId> acting_coordinator(const ClusterState& state) {
  std::optional<NodeId> oldest;
  std::uint64_t lowest = std::numeric_limits<std::uint64_t>::max();
  for (const auto& [id, node] : state.nodes) {
    if (node.membership == Membership::absent || node.joined_at == 0 || node.joined_at >= lowest) continue;
    oldest = id;
    lowest = node.joined_at;
  }
  return oldest;
}

std::vector<NodeId> present_nodes(const ClusterState& state) {
  std::vector<NodeId> nodes;
  for (const auto& [id, node] : state.nodes) {
    if (node.membership != Membership::absent) nodes.push_back(id);
  }
  return nodes;
}

bool may_run_anything(const ClusterState& state, NodeId node, const std::vector<ObjectId>& left_running) {
  return std::any_of(state.resources.begin(), state.resources.end(), [&](const auto& item) {
    const auto on = item.second.on.find(node);
    if (on == item.second.on.end()) return false;
    const bool left = std::binary_search(left_running.begin(), left_running.end(), item.first);
    const bool may_run = on->second.may_run.has_value() || on->second.stop_failed || !on->second.probed;
    return on->second.pending.has_value() || (!left && may_run);
  });
}

}  // namespace duet

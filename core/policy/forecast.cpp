// SPDX-License-Identifier: Apache-2.0
// Plan, let everything that is ready succeed, plan again.
#include "core/policy/forecast.hpp"

#include <algorithm>
#include <map>

#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/state/migration.hpp"
#include "core/model/state/script_state.hpp"
#include "core/policy/check_state.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

constexpr std::int32_t start_failed = 1;
constexpr std::int32_t not_running = 7;
constexpr std::int32_t running_promoted = 8;
/// With start-failure-is-fatal=false, the cluster may repeat a failing start for ever.
constexpr int failing_starts_max = 10;

void carry_out(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId node, Action action,
               bool fails = false) {
  const Primitive* primitive = config.primitive(id);
  if (primitive == nullptr) return;
  ResourceState& resource = state.resources[id];
  ResourceOnNode& place = resource.on[node];
  place.pending.reset();
  const bool has_arrived_unseen = place.transit == Transit::arrived;
  note_transit_order(state, resource, node, action);
  if (action == Action::reload) place.needs_stop = false;
  const bool active = place.activity == Activity::running || place.activity == Activity::failed || has_arrived_unseen;
  OpOutcome outcome;
  if (fails) outcome.exit_code = start_failed;
  if (action == Action::probe && !active) outcome.exit_code = not_running;
  if (action == Action::probe && active && place.promotion != Promotion::none) outcome.exit_code = running_promoted;
  if (action == Action::probe && place.unavailable) outcome = *place.unavailable;
  const FailureEffect effect = classify(config, *primitive, action, Duration{0}, outcome);
  if (!effect.applies) return;
  const bool looked_again = action == Action::probe && place.failures.empty();
  if (action == Action::stop || looked_again) place.stop_failed = false;
  apply_effect(resource, node, action, Duration{0}, outcome, effect);
  if (fails || place.activity == Activity::running) {
    place.may_run = MayRun{state.nodes[node].incarnation.boot, place.highest_op};
    const bool move_is_over = action == Action::demote || !is_promotable(config, id);
    if (resource.preferred == node && move_is_over && !fails) resource.preferred.reset();
  } else if (action == Action::migrate_to) {
    end_migration(state, resource, node, MigrationEnd::succeeded);
  } else if (action != Action::demote) {
    place.may_run.reset();
  }
  resource.settle_takeover();
}

void finish_pending(const ClusterConfig& config, ClusterState& state) {
  for (auto& [id, resource] : state.resources) {
    for (auto& [node, place] : resource.on) {
      const auto info = state.nodes.find(node);
      const bool here = info != state.nodes.end() && info->second.membership != Membership::absent;
      if (place.pending && here) carry_out(config, state, id, node, place.pending->action);
    }
  }
}

/// Checks pass unless they keep failing, and the delays of fail-backs end.
void finish_waits(const ClusterConfig& config, ClusterState& state) {
  const bool has_delays = has_failback_delays(config);
  if (!has_delays && !has_service_checks(config)) return;
  for (const Primitive& primitive : config.primitives) {
    const auto resource = state.resources.find(primitive.id);
    if (resource == state.resources.end()) continue;
    for (auto& [node, place] : resource->second.on) {
      if (has_delays) place.failback_due = true;
      if (place.activity != Activity::running || check_state(config, state, primitive, node) != CheckState::awaited)
        continue;
      std::vector<ServiceNote>& checks = state.nodes[node].fitness.checks;
      std::erase_if(checks, [&](const ServiceNote& check) { return check.resource == primitive.id; });
      checks.push_back({primitive.id});
    }
  }
}

/// A verdict that is awaited turns out well.
void finish_trackers(const ClusterConfig& config, ClusterState& state) {
  for (const Tracker& tracker : trackers_of(config)) {
    for (const Node& node : config.nodes) {
      if (verdict_on(state, tracker, node.id).kind != TrackerVerdict::Kind::awaited) continue;
      const TrackerVerdict verdict{tracker.reverse ? TrackerVerdict::Kind::fails : TrackerVerdict::Kind::passes};
      state.attributes[{AttributeKind::transient, node.id, tracker.attribute()}].in_force = verdict.text();
    }
  }
}

void fence(ClusterState& state, NodeId target, const BootId& boot) {
  NodeState& node = state.nodes[target];
  node.membership = Membership::absent;
  node.reported = false;
  node.unclean = false;
  node.evidence = Evidence{EvidenceKind::fenced, target, boot, "forecast", "", {}};
  for (auto& [id, resource] : state.resources) resource.forget_boot(target);
}

}  // namespace

Forecast forecast(const PolicyInput& input, std::size_t max_rounds, const std::set<NodeId>& not_fenced,
                  const std::set<ResourceAt>& failing) {
  Forecast result;
  std::map<ResourceAt, int> failures;
  const auto fails = [&](const PlannedOp& step) {
    return (step.action == Action::start || step.action == Action::reload) &&
           failing.contains({step.resource, step.node});
  };
  result.end = input.state;
  finish_pending(input.config, result.end);
  finish_trackers(input.config, result.end);
  for (auto& [id, node] : result.end.nodes) node.awaits_unfencing = false;  // that succeeds too
  for (auto& [id, resource] : result.end.resources) {
    for (auto& [node, place] : resource.on) {
      if (place.hearing == Hearing::asking) place.hearing = Hearing::silent;
    }
  }
  for (std::size_t round = 0; round < max_rounds; ++round) {
    finish_waits(input.config, result.end);
    const Plan plan = make_plan({input.config, result.end, input.quorate, input.unsafe, false});
    std::vector<PlannedOp> ready;
    for (const PlannedOp& step : plan.operations) {
      const bool twice = std::any_of(ready.begin(), ready.end(), [&](const PlannedOp& other) {
        return other.resource == step.resource && other.node == step.node;
      });
      if (step.ready && !twice && (!fails(step) || ++failures[{step.resource, step.node}] <= failing_starts_max))
        ready.push_back(step);
    }
    const bool fencing = std::any_of(plan.fences.begin(), plan.fences.end(),
                                     [&](const FenceDemand& demand) { return !not_fenced.contains(demand.target); });
    if (ready.empty() && !fencing) {
      result.fences.append_range(plan.fences);
      result.settled = true;
      return result;
    }
    for (const PlannedOp& step : ready)
      carry_out(input.config, result.end, step.resource, step.node, step.action, fails(step));
    for (const FenceDemand& demand : plan.fences) {
      if (not_fenced.contains(demand.target)) continue;  // told at the end, if it is still demanded then
      const bool known = std::any_of(result.fences.begin(), result.fences.end(),
                                     [&](const FenceDemand& other) { return other.target == demand.target; });
      if (!known) result.fences.push_back(demand);
      fence(result.end, demand.target, demand.boot);
    }
    if (!ready.empty()) result.rounds.push_back(std::move(ready));
  }
  return result;
}

bool lose_node(const ClusterConfig& config, ClusterState& state, NodeId node) {
  NodeState& lost = state.nodes[node];
  const std::vector<NodeId> unverified = unverified_nodes(config, state);
  const Node* known = config.node(node);
  const bool covered =
      known != nullptr && node_covered(config, *known, state) && !std::ranges::contains(unverified, node);
  if (covered || !cluster_options(config).stonith_enabled) {
    fence(state, node, BootId{lost.incarnation.boot});
    if (cluster_options(config).stonith_enabled) return true;
    for (const UnfencedService& service : unfenced_services(config)) {
      if (takeover_fault(state, service.members, node) == nullptr) continue;
      for (const ObjectId& id : service.members) state.resources[id].on[node].hearing = Hearing::answered;
    }
    return true;
  }
  lost.membership = Membership::absent;
  lost.in_corosync = false;
  lost.reported = false;
  lost.unclean = true;
  lost.evidence.reset();
  return false;
}

bool survives_loss(const ClusterConfig& config, ClusterState& state, NodeId node) {
  if (lose_node(config, state, node)) return true;
  if (!is_stateless_pair(config)) return false;
  suppose_silence(config, state, node);
  return true;
}

const ServiceNote* takeover_fault(const ClusterState& state, const std::vector<ObjectId>& members, NodeId lost) {
  for (const auto& [id, node] : state.nodes) {
    if (id == lost || !node.fitness.readiness) continue;
    for (const ServiceNote& fault : node.fitness.readiness->faults) {
      if (fault.bars_takeover && std::ranges::contains(members, fault.resource)) return &fault;
    }
  }
  return nullptr;
}

std::vector<ObjectId> suppose_silence(const ClusterConfig& config, ClusterState& state, NodeId lost) {
  std::vector<ObjectId> freed;
  const ClusterOptions options = cluster_options(config);
  for (const StatelessService& service : stateless_services(config)) {
    if (is_partly_left_alone(config, options, service.members) || takeover_fault(state, service.members, lost))
      continue;
    for (const ObjectId& id : service.members) {
      ResourceOnNode& on = state.resources[id].on[lost];
      on.hearing = Hearing::silent;
      on.waived = on.may_run.has_value();
      if (on.may_run && !std::ranges::contains(freed, outermost(config, id))) freed.push_back(outermost(config, id));
    }
  }
  for (const ObjectId& id : stateless_clones(config)) state.resources[id].on[lost].waived = true;
  return freed;
}

void kill_resource(const ClusterConfig& config, ClusterState& state, const ObjectId& id, NodeId node) {
  const Primitive* primitive = config.primitive(id);
  if (primitive == nullptr) return;
  const bool promoted = state.resources[id].on[node].promotion != Promotion::none;
  const auto monitor = std::ranges::find_if(primitive->operations, [&](const Operation& op) {
    return op.is_recurring_monitor() && (role_of(op) == ResourceRole::promoted) == promoted;
  });
  const Duration interval = monitor == primitive->operations.end() ? Duration{10s} : monitor->interval;
  OpOutcome outcome;
  outcome.exit_code = not_running;
  const FailureEffect effect = classify(config, *primitive, Action::monitor, interval, outcome);
  apply_effect(state.resources[id], node, Action::monitor, interval, outcome, effect);
}

}  // namespace duet

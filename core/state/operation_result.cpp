// SPDX-License-Identifier: Apache-2.0
// See operation_result.hpp. classify() says what an exit code means; this adds what depends on the operation's history.
#include "core/state/operation_result.hpp"

#include <algorithm>
#include <utility>

#include "core/agentapi/ocf_agent.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/migration.hpp"
#include "core/model/state/move.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/policy/hang_recovery.hpp"
#include "core/policy/monitors.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// With the default timeout, a node that is busy booting has 100 s to answer a probe.
constexpr std::uint32_t probe_attempts = 5;

/// An accepted result, with the state that it changes.
struct Applied {
  ClusterState& state;
  const ClusterConfig& config;
  NodeId node;
  const OpResult& result;
  const OpOutcome& outcome;
  ResourceState& resource;
  ResourceOnNode& on;
  ResultEffects& effects;

  [[nodiscard]] bool found(Activity activity) const { return effects.meaning.activity == activity; }
  [[nodiscard]] bool was_ordered() const { return result.id.valid(); }
};

bool is_outdated(const ResourceOnNode& on, const OpResult& result) {
  if (result.id.valid()) return (!on.pending || on.pending->id != result.id) && !mutant::active("PM2");
  // A monitor is outdated by a newer operation, or while a probe is due: maintenance may have moved the resource (S11).
  return on.pending || result.highest < on.highest_op || !on.probed;
}

Circumstances circumstances_of(const ClusterConfig& config, const ResourceState& resource, NodeId node) {
  const ResourceOnNode& on = resource.on.at(node);
  const Node* configured = config.node(node);
  // For a rejoining node only `last_node` is known. Otherwise use the activity, since both nodes may have run a copy.
  const bool seen_up = on.activity == Activity::unknown ? resource.last_node == node : on.activity != Activity::stopped;
  return {.unmanaged = configured != nullptr && node_options(*configured).maintenance,
          .ran = on.may_run && (seen_up || on.stop_failed),
          .idle = is_idle(on)};
}

/// After a start that was never begun, or whose result was lost, only a probe can tell what runs.
void settle_unfinished_start(ResourceOnNode& on, const OpResult& result) {
  if (result.outcome.status == OpStatus::cancelled) on.probed = false;
  if (result.outcome.status == OpStatus::voided && on.may_run && on.may_run->since == result.id) {
    on.may_run.reset();
    on.probed = false;
  }
}

/// A step of a role change that was never begun is ordered again. After a promote or demote whose effect is unknown,
/// only a probe can tell the role.
void settle_role_change(ResourceState& resource, NodeId node, const OpResult& result) {
  const bool voided = result.outcome.status == OpStatus::voided;
  if (voided && resource.change && result.action != Action::probe) std::erase(resource.change->ordered, node);
  const bool cancelled = result.outcome.status == OpStatus::cancelled;
  if ((result.action == Action::promote && (voided || cancelled)) || (result.action == Action::demote && cancelled)) {
    resource.on[node].probed = false;
  }
}

/// Handles the end of a migration or reload, the operations that change a running resource without a restart.
void settle_live_change(const ClusterState& state, ResourceState& resource, NodeId node, Action action,
                        const FailureEffect& meaning) {
  if (action == Action::migrate_to) {
    const MigrationEnd known = meaning.failure ? MigrationEnd::failed : MigrationEnd::succeeded;
    return end_migration(state, resource, node, meaning.applies ? known : MigrationEnd::unknown);
  }
  if (meaning.applies) return;
  if (action == Action::migrate_from) resource.on[node].probed = false;
  if (action == Action::reload) resource.on[node].needs_stop = true;
}

/// A probe or monitor on the target of a migration may already be stale. It still counts as the probe for a join.
bool is_premature(ResourceOnNode& on, const OpResult& result) {
  if (on.transit < Transit::expected || (result.action != Action::probe && result.action != Action::monitor)) {
    return false;
  }
  if (result.outcome.status == OpStatus::voided || result.outcome.status == OpStatus::cancelled) return true;
  on.probed = true;
  if (on.activity == Activity::unknown) on.activity = Activity::stopped;
  return true;
}

/// A monitor of a stopped resource asks the same question as a probe.
void count_inconclusive_probe(Applied& at, const Circumstances& circumstances) {
  FailureEffect& meaning = at.effects.meaning;
  if (meaning.keeps_activity) return;
  const bool searched =
      at.result.action == Action::probe || (at.result.action == Action::monitor && circumstances.idle);
  if (!at.found(Activity::failed)) {
    at.on.inconclusive_probes = 0;
  } else if (searched && (!circumstances.ran || at.on.inconclusive_probes > 0)) {
    at.on.inconclusive_probes = std::min(at.on.inconclusive_probes + 1, probe_attempts);
    // The parameters work on the other node, so "not configured" describes this node.
    if (runs_elsewhere(at.resource, at.node) && std::exchange(meaning.fatal, false)) meaning.hard_ban = true;
  }
}

/// Network agents report a missing interface as "not configured". Parameters that have worked may work on the other
/// node.
void blame_missing_network_on_node(Applied& at) {
  FailureEffect& meaning = at.effects.meaning;
  if (!meaning.fatal || at.resource.unproven) return;
  if (!is_address_or_route(agent_kind(at.config.primitive(at.result.resource)->agent))) return;
  meaning.fatal = false;
  meaning.hard_ban = true;
}

/// Where a probe times out, a stop would probably time out too, and have the node fenced. That risk is taken only if a
/// recovery or the node's leave is waiting for the answer. An unproven resource has no node fenced.
bool should_probe_again(const Applied& at) {
  const ResourceOnNode& on = at.on;
  if (at.result.action != Action::probe || at.outcome.status != OpStatus::timed_out) return false;
  if (on.inconclusive_probes == 0 || on.inconclusive_probes >= probe_attempts) return false;
  if (on.needs_stop || on.stop_failed || on.transit != Transit::none || on.promotion != Promotion::none) return false;
  const auto is_troubled = [&](const auto& place) {
    const auto& [node, there] = place;
    const bool lost_role = at.resource.last_promoted == node && there.promotion != Promotion::promoted;
    const bool went_down = at.resource.last_node == node && there.activity != Activity::running;
    return node != at.node && (lost_role || went_down);
  };
  return !at.resource.unproven && !at.state.node(at.node).leaving && std::ranges::none_of(at.resource.on, is_troubled);
}

/// Lets the node's join end while the policy repeats the probe and starts the resource nowhere.
void leave_unknown(Applied& at) {
  at.on.probed = true;
  at.on.activity = Activity::unknown;
  if (!at.on.may_run) at.on.may_run = MayRun{at.state.nodes[at.node].incarnation.boot, at.on.highest_op};
}

void count_quick_failure(Applied& at) {
  const std::int32_t counts = at.effects.meaning.counts;
  at.effects.restarts = counts > 0 && counts < Score::infinite;
  if (!at.effects.restarts) return;
  // A role has its own rules for leaving a node, which count quick failures.
  if (at.result.never_answered && !is_promotable(at.config, at.result.resource)) {
    at.on.quick_failures = 0;
    at.on.unanswered_starts = std::min<std::uint32_t>(at.on.unanswered_starts + 1, Score::infinite);
    return;
  }
  const bool quick = acquires(at.result.action) || at.result.soon_after_start;
  at.on.quick_failures = quick ? std::min<std::uint32_t>(at.on.quick_failures + 1, Score::infinite) : 0;
}

/// Reprobes unavailable dependants: the started resource, such as a file system, may provide what their probes lacked.
void probe_dependants_again(const Applied& at) {
  const auto probe_again = [&](const ObjectId& id) {
    ResourceOnNode& on = at.state.resources[id].on[at.node];
    if (on.unavailable) on.probed = false;
  };
  const ObjectId& started = at.result.resource;
  const Group* group = at.config.group_of(started);
  if (group != nullptr) std::for_each(std::ranges::find(group->members, started), group->members.end(), probe_again);
  for (const OrderConstraint& order : at.config.orders) {
    const Clone* clone = at.config.clone(order.first);
    const ObjectId& named = clone != nullptr ? clone->child : order.first;
    const bool first = named == started || (group != nullptr && named == group->id);
    if (first) std::ranges::for_each(primitives_of(at.config, order.then), probe_again);
  }
}

/// Evidence E1 and E2: a requested stop or probe, newer than the last start request, found the resource stopped.
void accept_proof_of_stop(Applied& at) {
  if (!at.found(Activity::stopped) || !at.was_ordered() || at.on.transit == Transit::expected) return;
  if (!at.on.may_run || at.result.highest >= at.on.may_run->since || mutant::active("PM2")) {
    at.on.may_run.reset();
    at.on.stop_failed = false;
    at.effects.stop_failed = false;
  }
  // The check used the last start's parameters. The resource may have been started manually with the current ones.
  if (at.outcome.other_parameters && exited_with(at.outcome, static_cast<int>(OcfExit::not_running))) {
    at.on.probed = false;
  }
}

void after_start(Applied& at) {
  if (at.found(Activity::running)) probe_dependants_again(at);
  if (at.effects.meaning.failure && (!at.found(Activity::running) || at.on.promotion == Promotion::failed))
    give_up_move(at.config, at.state, at.result.resource, at.node);
}

void after_stop(Applied& at) {
  if (!at.effects.meaning.stop_failed) return accept_proof_of_stop(at);
  at.effects.stop_failed = true;
  // Instead of a fencing, a probe can show that the failed start has left nothing running (E2).
  if (is_misconfigured(at.resource, at.on)) at.on.probed = false;
}

void after_probe(Applied& at) {
  accept_proof_of_stop(at);
  // The resource runs after a cleanup and a new probe, so its stop may be retried. It stays in the may-run set (S2).
  if (at.was_ordered() && at.on.failures.empty() && at.on.stop_failed && at.found(Activity::running)) {
    at.on.stop_failed = false;
    at.effects.stop_failed = false;
  }
  if (at.state.nodes[at.node].membership == Membership::present && !at.found(Activity::running)) {
    look_beside_joiner(at.state, at.config, at.result.resource, at.node);
  }
}

bool has_lower_promotion_score(const Applied& at) {
  const auto score_on = [&](const Node& node) {
    const auto text = node_attribute(at.config, at.state, node, promotion_score_name(at.result.resource));
    return Score::parse(text.value_or("")).value_or(Score{-1});
  };
  const Score own = score_on(*at.config.node(at.node));
  return std::ranges::any_of(at.config.nodes, [&](const Node& node) { return own < score_on(node); });
}

/// Whether a move is complete. Agents may raise the score of the new promoted instance only in its first monitor, or
/// never. Dropping the move's preference before then would let the role move back.
bool has_arrived(const Applied& at) {
  if (!is_promotable(at.config, at.result.resource)) return true;
  if (has_lower_promotion_score(at)) return false;
  const auto is_monitored = [&](const MonitorDue& monitor) { return monitor.resource == at.result.resource; };
  return at.on.promotion == Promotion::promoted &&
         (at.result.action == Action::monitor ||
          std::ranges::none_of(wanted_monitors(at.config, at.state, at.node), is_monitored));
}

void after_any_action(Applied& at) {
  // The resource is down without proof: it died while unmanaged, or its agent is missing. No stop follows, so a probe
  // must supply the proof, or the resource could not start on any other node.
  if (at.on.activity == Activity::stopped && at.on.may_run && !at.on.needs_stop) at.on.probed = false;
  if ((at.found(Activity::running) || at.found(Activity::failed)) && !at.on.may_run) {
    at.on.may_run = MayRun{at.state.nodes[at.node].incarnation.boot, at.on.highest_op};
  }
  // Drop the move's preference when the promoted role leaves the preferred node, so that the role does not return.
  const bool leaves =
      at.result.action == Action::demote || (at.effects.meaning.failure && at.effects.meaning.promoted_expected);
  if (leaves && at.resource.preferred == at.node) at.resource.preferred.reset();
  if (at.result.action == Action::monitor && at.outcome.of_hang) at.on.recovers_from_hang = true;
  if (at.effects.meaning.settled) at.on.recovers_from_hang = false;
  if (!at.found(Activity::running)) return;
  end_hang_recovery(at.resource, at.node);
  if (at.outcome.other_parameters) at.on.needs_stop = true;
  if (at.resource.preferred == at.node && has_arrived(at)) at.resource.preferred.reset();
}

}  // namespace

std::optional<ResultEffects> apply_result(ClusterState& state, const ClusterConfig& config, NodeId node,
                                          const OpResult& result) {
  const auto found = state.resources.find(result.resource);
  const Primitive* primitive = config.primitive(result.resource);
  if (found == state.resources.end() || primitive == nullptr) return std::nullopt;
  ResourceOnNode& on = found->second.on[node];
  if (is_outdated(on, result)) return std::nullopt;
  on.highest_op = std::max(on.highest_op, result.highest);
  if (result.id.valid()) on.pending.reset();
  if (is_premature(on, result)) return std::nullopt;
  OpOutcome outcome = mutant::active("M03") && result.action == Action::stop ? OpOutcome{} : result.outcome;
  const Circumstances circumstances = circumstances_of(config, found->second, node);
  FailureEffect meaning = classify(config, *primitive, result.action, result.interval, outcome, circumstances);
  if (meaning.failure && result.action != Action::monitor &&
      is_in_hang_recovery(config, state, result.resource, node)) {
    outcome.of_hang = true;
    meaning = classify(config, *primitive, result.action, result.interval, outcome, circumstances);
  }
  if (result.action == Action::start) settle_unfinished_start(on, result);
  if (result.id.valid()) settle_role_change(found->second, node, result);
  settle_live_change(state, found->second, node, result.action, meaning);
  if (!meaning.applies) return std::nullopt;
  ResultEffects effects{meaning, false, std::nullopt};
  Applied at{state, config, node, result, outcome, found->second, on, effects};
  count_inconclusive_probe(at, circumstances);
  blame_missing_network_on_node(at);
  if (should_probe_again(at)) {
    leave_unknown(at);
    after_probe(at);
    return effects;
  }
  apply_effect(found->second, node, result.action, result.interval, outcome, effects.meaning);
  count_quick_failure(at);
  switch (result.action) {
    case Action::start:
    case Action::promote:
    case Action::migrate_from:
      after_start(at);
      break;
    case Action::stop:
      after_stop(at);
      break;
    case Action::probe:
      after_probe(at);
      break;
    case Action::monitor:
    case Action::demote:
    case Action::notify:
    case Action::migrate_to:
    case Action::reload:
      break;
  }
  after_any_action(at);
  found->second.settle_takeover();
  return effects;
}

}  // namespace duet

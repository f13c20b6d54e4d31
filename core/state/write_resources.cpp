// SPDX-License-Identifier: Apache-2.0
// The changes of resources. See writer.hpp.
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/migration.hpp"
#include "core/model/state/move.hpp"
#include "core/policy/missing_software.hpp"
#include "core/policy/monitors.hpp"
#include "core/policy/start_retry.hpp"
#include "core/replica/membership.hpp"
#include "core/state/writer.hpp"

namespace duet {

namespace {

/// Failures are forgotten and a new probe decides. A failed stop stays, because only that probe can show that nothing
/// runs (S2). Returns whether anything was forgotten.
bool clean_up_place(ResourceOnNode& on, bool refresh, bool node_is_absent) {
  const bool was_banned = std::exchange(on.caused_fencing, false);
  on.forget_failed_starts();
  if (!on.may_run) on.recovers_from_hang = false;
  const bool failed = !on.failures.empty() || on.hard_ban || on.stop_failed || on.unavailable;
  if (!failed && !refresh) return was_banned;
  on.failures.clear();
  on.hard_ban = false;
  if (mutant::active("M35") && on.stop_failed) {
    on = ResourceOnNode{};
    on.activity = Activity::stopped;
    on.probed = true;
  } else if (!on.pending && !node_is_absent) {
    on.probed = false;
  }
  return failed || was_banned;
}

}  // namespace

void StateWriter::sync_with_config(const ClusterConfig& config) {
  duet::sync_with_config(edit(), config);
}

void StateWriter::look_after_maintenance(const ClusterConfig& before, const ClusterConfig& now) {
  duet::look_after_maintenance(edit(), before, now);
}

/// A resource runs with the parameters of its start, and duet-execd stops it with them too, so a change restarts it.
/// The probes of an absent node's next join report whether it still uses the old parameters.
void StateWriter::note_changed_resources(const ClusterConfig& before, const ClusterConfig& now) {
  ClusterState& state = edit();
  for (const Primitive& primitive : now.primitives) {
    const Primitive* was = before.primitive(primitive.id);
    const auto resource = state.resources.find(primitive.id);
    if (resource == state.resources.end()) continue;
    const bool changed = was == nullptr || was->agent != primitive.agent || was->parameters != primitive.parameters;
    if (changed) resource->second.unproven = true;
    if (was == nullptr) continue;
    if (changed) note_changed_parameters(state, *was, primitive);
    // Reprobe: a new agent means another service under the old name, whose state is unknown (S10). A resource that has
    // become promotable may have been promoted all along. The new parameters of a stopped resource may name an object
    // that is already active, such as a renamed volume group.
    const auto may_run = [](const auto& place) { return place.second.may_run.has_value(); };
    const bool changed_while_stopped = changed && std::ranges::none_of(resource->second.on, may_run);
    if (was->agent != primitive.agent || changed_while_stopped ||
        (is_promotable(now, primitive.id) && !is_promotable(before, primitive.id))) {
      for (auto& [node, place] : resource->second.on) place.probed = false;
    }
  }
}

void StateWriter::apply_order(const Order& order) {
  ClusterState& state = edit();
  ResourceState& resource = state.resources.at(order.resource);
  ResourceOnNode& on = resource.on[order.node];
  DUET_INVARIANT(!on.pending);
  if (order.step) resource.note_step(order.node, *order.step);
  if (order.action == Action::promote) on.may_be_promoted = true;
  note_transit_order(state, resource, order.node, order.action);
  if (order.action != Action::probe) on.outdated_parameters = 0;
  if (order.action == Action::reload) on.needs_stop = false;
  if (local_effect(order.action) == Action::start) {
    on.needs_stop = false;  // from now on the flag refers to the instance that this start creates
    on.may_run = MayRun{state.node(order.node).incarnation.boot, order.id};
    for (auto& [node, place] : resource.on) {
      place.failback_due = false;
      if (place.waived && !resource.cloned) on.took_over = true;
    }
  }
  on.pending = PendingOp{order.id, order.action, order.why};
}

std::optional<ResultEffects> StateWriter::apply_result(const ClusterConfig& config, NodeId node,
                                                       const OpResult& result) {
  return duet::apply_result(edit(), config, node, result);
}

void StateWriter::end_role_change(const RoleChangeEnd& end) {
  if (read().resources.contains(end.resource)) edit().resources.at(end.resource).end_change(end);
}

bool StateWriter::expire_failures(const ClusterConfig& config, const FailureExpired& expired) {
  if (read().find(expired.resource, expired.node) == nullptr) return false;
  ResourceState& resource = edit().resources.at(expired.resource);
  ResourceOnNode& on = resource.on.at(expired.node);
  if (expired.cause == FailureExpired::Cause::stable) {
    on.forget_failed_starts();
    return false;
  }
  if (expired.cause == FailureExpired::Cause::failback) {
    on.failback_due = true;
    return false;
  }
  if (on.stop_failed) return false;  // S2
  const bool is_retry = expired.cause == FailureExpired::Cause::retry;
  if (is_retry && (!is_idle(on) || !is_retriable(config, read(), expired.resource, expired.node))) return false;
  const std::uint32_t retries = is_retry ? on.retries + 1 : 0;
  const Primitive* primitive = config.primitive(expired.resource);
  const bool was_missing = primitive != nullptr && awaits_software(config, *primitive, on);
  resource.forget_failures(expired.node);
  on.retries = retries;
  if (on.unavailable || was_missing) on.probed = false;
  if (on.activity != Activity::running) look_before_retry(edit(), config, {expired.resource});
  return true;
}

void StateWriter::mark_caused_fencing(const ObjectId& resource, NodeId node) {
  if (read().find(resource, node) != nullptr) edit().resources.at(resource).on.at(node).caused_fencing = true;
}

bool StateWriter::set_waiver(const ObjectId& resource, NodeId absent, Hearing hearing, bool waived) {
  const ResourceOnNode& known = *read().find(resource, absent);
  if (known.hearing == hearing && known.waived == waived) return false;
  ResourceOnNode& on = edit().resources.at(resource).on.at(absent);
  on.hearing = hearing;
  on.waived = waived;
  return true;
}

void StateWriter::mark_taken_over(const ObjectId& resource, NodeId node) {
  edit().resources.at(resource).on.at(node).took_over = true;
}

void StateWriter::prefer_node(const ClusterConfig& config, const MoveResource& request) {
  begin_move(config, edit(), request.id, request.target);
}

void StateWriter::clean_up(const ClusterConfig& config, const CleanupResource& request) {
  std::vector<ObjectId> chosen;
  if (request.id) chosen = request.strict ? primitives_of(config, *request.id) : with_its_group(config, *request.id);
  std::vector<ObjectId> cleaned;
  for (auto& [id, resource] : edit().resources) {
    if (request.id && !std::ranges::contains(chosen, id)) continue;
    bool may_start_anew = std::exchange(resource.fatal, false);
    for (auto& [node, on] : resource.on) {
      if (request.node && *request.node != node) continue;
      const bool is_absent = read().node(node).membership == Membership::absent;
      if (clean_up_place(on, request.refresh, is_absent) && on.activity != Activity::running) may_start_anew = true;
    }
    if (may_start_anew) cleaned.push_back(id);
  }
  look_before_retry(edit(), config, cleaned);
}

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// See operations.hpp.
#include "core/node/resources/operations.hpp"

#include <algorithm>

#include "core/agentapi/ocf_agent.hpp"
#include "core/agentapi/ocf_batch.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/fencing/answer.hpp"
#include "core/message/run_event.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/own_address.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/options/stop_time.hpp"
#include "core/model/reports/outcome_text.hpp"

namespace duet::node {

namespace {

/// The nearest address of the same run whose start or stop comes before this order's, and is pending on its node.
ObjectId address_ahead(const ClusterConfig& config, const ClusterState& state, const Order& order) {
  const Group* group = config.group_of(order.resource);
  if (group == nullptr || (order.action != Action::start && order.action != Action::stop)) return {};
  for (std::vector<ObjectId>& run : address_runs(config, *group)) {
    if (order.action == Action::start) std::ranges::reverse(run);
    const auto is_ahead = [&](const ObjectId& id) {
      const ResourceOnNode* on = state.find(id, order.node);
      return id != order.resource && on != nullptr && on->pending && on->pending->action == order.action;
    };
    const auto found = std::find_if(std::ranges::find(run, order.resource), run.end(), is_ahead);
    if (found != run.end()) return *found;
  }
  return {};
}

}  // namespace

RunAgent job_for(const ClusterConfig& config, const Primitive& primitive, const NodeIdentity& node, Action action,
                 Duration interval, const RoleStep* step) {
  RunAgent job;
  job.resource = primitive.id;
  job.agent = primitive.agent;
  job.action = action;
  job.interval = interval;
  job.parameters = primitive.parameters;
  job.meta = agent_meta(config, primitive, node.id, step);
  for (const Node& one : config.nodes) {
    if (action != Action::migrate_to && action != Action::migrate_from) break;
    const bool is_source = (one.id == node.id) == (action == Action::migrate_to);
    job.meta[is_source ? "migrate_source" : "migrate_target"] = one.name;
  }
  // Duet's address agent would otherwise fail at once, even if the other node has no carrier either.
  const bool looks = action == Action::monitor || action == Action::probe;
  if (looks && checks_carrier(primitive)) job.meta[check_carrier_name] = "false";
  job.node_name = node.name;
  job.timeout = operation_timeout(config, primitive.operations, agent_action(action), interval);
  job.follows_unit = action == Action::stop && stop_follows_unit(primitive);
  return job;
}

void OperationRunner::run(const Order& order) {
  const Primitive* primitive = config_.primitive(order.resource);
  if (primitive == nullptr) return;
  if (order.action == Action::stop) {
    const Duration timeout = operation_timeout(config_.effective(), primitive->operations, "stop", Duration{0});
    ordered_stops_[{order.resource, order.node}] = {order.id, now(), timeout};
  }
  if (order.node != self()) return;
  RunAgent job = job_for(config_.effective(), *primitive, step_.identity(), order.action, Duration{0},
                         order.step ? &*order.step : nullptr);
  const bool start = activates(order.action);
  if (start) job.not_after = now() + limits::order_fresh;
  if (const auto other = config_.peer(); start && other && primitive->agent.provider == "duet") {
    job.meta[peer_hardware_name] =
        peer_hardware_.harmless_for(order.resource, *other, config_.effective(), state_, fencer_.agents());
    if (state_.find(order.resource, *other)->hearing == Hearing::silent) job.meta[was_asked_name] = "true";
  }
  if (is_own_address(primitive->agent))
    job.meta[follows_address_name] = address_ahead(config_.effective(), state_, order);
  executor_.accept(order, std::move(job), now());
  if (is_overridden(*primitive, order.action) || (start && unfencing_.is_pending()) ||
      (acquires(order.action) && sbd_.bars_starts())) {
    executor_.refuse(order.resource, now() + limits::order_fresh);
  }
  if (start && !heartbeat_.allows_starts()) {
    executor_.void_unbegun(true, "this node was paused and has not confirmed its membership since");
  }
}

std::vector<StopProgress> OperationRunner::stops_under_way(Instant at) const {
  std::vector<StopProgress> stops;
  for (const auto& [place, stop] : ordered_stops_) {
    const ResourceOnNode* on = state_.find(place.first, place.second);
    if (on == nullptr || !on->pending || on->pending->id != stop.id) continue;
    const auto elapsed = std::clamp<Duration>(at - stop.delivered, Duration{0}, limits::duration_max);
    const std::vector<LongStop>& raised = heartbeat_.fitness_of(place.second).long_stops;
    const auto longer = std::ranges::find(raised, place.first, &LongStop::resource);
    stops.push_back(
        {place.first, place.second, elapsed / 1ms, longer != raised.end() ? longer->timeout_ms : stop.timeout / 1ms});
  }
  return stops;
}

/// By an emergency command on this node, of which the coordinator knows nothing before it is committed (S3b).
bool OperationRunner::is_overridden(const Primitive& primitive, Action action) const {
  if (config_.overrides().empty() || action == Action::probe) return false;
  const ClusterConfig& config = config_.effective();
  if (is_left_alone(config, config_.options(), primitive.id, self())) return true;
  return acquires(action) &&
         (resource_options(config, config_.options(), primitive, config.group_of(primitive.id)).stopped ||
          node_options(*config.node(self())).standby);
}

void OperationRunner::apply(StateWriter& writer, NodeId sender, const OpResult& result) {
  const bool own = sender == self();
  if (const auto effects = writer.apply_result(config_.committed(), sender, result)) {
    events_.outcome(config_.committed(), sender, result, effects->meaning);
    if (own && acquires(result.action)) retries_.start_ended(result.resource);
    if (effects->restarts) retries_.restart_is_due(result.resource, sender);
    if (own && effects->stop_failed) failed_stops_.set(result.resource, *effects->stop_failed);
    if (effects->meaning.failure || effects->meaning.unavailable) {
      const OpOutcome& outcome = result.outcome;
      step_.log(Level::warning,
                formatted("{} {} on {}: {} ({}) ", result.resource, to_string(result.action), name_of(sender),
                          op_status_words(outcome.status), outcome.exit_code),
                outcome.reason);
    }
  }
  if (result.action == Action::notify && result.outcome.status != OpStatus::voided && !exited_with(result.outcome, 0)) {
    step_.log(Level::warning,
              formatted("{} notify on {} failed, which is ignored: {} ({}) ", result.resource, name_of(sender),
                        op_status_words(result.outcome.status), result.outcome.exit_code),
              result.outcome.reason);
  }
  // With a corrupt store the resource is unknown, but its stop has failed all the same (S2).
  if (own && !config_.is_usable() && is_failed_stop(result.action, result.outcome)) {
    failed_stops_.set(result.resource, true);
  }
  if (own) executor_.delivered(result);  // last, so that a failed stop is held by now
  if (result.id.valid() && !plan_status_.is_postponed()) heartbeat_.send_soon();
}

void OperationRunner::hinted(const ResourceHint& hint) {
  if (hint.network_back) return retries_.network_is_back(hint.resource);
  step_.log(Level::notice, hint.resource + ": ", worded("{}; checking", hint.what));
  events_.hint(hint);
  if (plan_status_.is_postponed()) plan_status_.invalidate();
  executor_.hint(hint.resource, now());
}

void OperationRunner::poll() {
  if (const auto other = config_.peer()) peer_hardware_.remember(state_.node(*other).fitness.addresses.hardware);
  executor_.hold_monitors(plan_status_.is_postponed());  // they follow the plan, and their resource may have stopped
  for (ExecRequest& request : executor_.advance(now())) step_.execute(std::move(request));
  for (const ExecutorNote& note : executor_.take_notes()) trace(note);
  // Not before the join report: until then nobody waits for a result, and a failed stop would be lost (S2).
  const NodeState& own = state_.node(self());
  if (channel_.can_send() && !channel_.is_merging() && own.membership != Membership::absent && own.reported) {
    for (OpResult& result : executor_.to_propose()) {
      if (software_.take(result)) continue;
      result.soon_after_start = result.action == Action::monitor && retries_.is_soon_after_start(result.resource);
      // A process that has exited is restarted by the rules for crashes.
      result.never_answered = result.soon_after_start && retries_.has_never_answered(result.resource) &&
                              !exited_with(result.outcome, static_cast<int>(OcfExit::not_running));
      channel_.send(result);
    }
  }
  if (const auto next = executor_.next_wakeup(); next) step_.wake_at(*next);
}

void OperationRunner::trace(const ExecutorNote& note) {
  TraceText text{{"resource", note.job.resource},
                 {"action", std::string{to_string(note.job.action)}},
                 {"op", op_text(note.job.op)},
                 {"run", std::to_string(note.job.run)}};
  if (!note.begin) {
    text["status"] = to_string(note.outcome->status);
    text["rc"] = std::to_string(note.outcome->exit_code);
    return step_.trace(TraceKind::op_end, std::move(text));
  }
  const auto other = config_.peer();
  const bool in_place = (!other || state_.node(*other).membership == Membership::absent) && !state_.solo;
  text["mode"] = channel_.is_solo() ? "solo" : in_place ? "inplace" : "normal";
  if (acquires(note.job.action)) text["evidence"] = evidence_ids();
  step_.trace(TraceKind::op_begin, std::move(text));
}

/// The evidence that excludes every other boot (S1b).
std::string OperationRunner::evidence_ids() const {
  std::string text;
  for (const auto& [id, node] : state_.nodes) {
    if (id != self() && node.evidence) text += (text.empty() ? "" : ",") + node.evidence->id;
  }
  return text;
}

void OperationRunner::add_use(ResourceUse& use) const {
  use.results += executor_.results_kept();
  use.lanes += executor_.lanes();
}

}  // namespace duet::node

// SPDX-License-Identifier: Apache-2.0
// From the plan to orders, from orders to operations of this node, from results to the shared state.
#include <fmt/core.h>

#include <algorithm>

#include "core/agentapi/ocf_agent.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/answer.hpp"
#include "core/message/run_event.hpp"
#include "core/model/maintenance.hpp"
#include "core/model/members.hpp"
#include "core/node/impl.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/monitors.hpp"
#include "core/policy/plan.hpp"
#include "core/policy/starting.hpp"
#include "core/replica/membership.hpp"

namespace duet {

namespace {

/// A move is one decision and no rule: where it has failed it is not tried again when the failure is forgotten. What is
/// in a group moves with it.
void give_up_move(ClusterState& state, const ClusterConfig& config, const ObjectId& id, NodeId target) {
  for (const ObjectId& member : with_its_group(config, id)) {
    const auto resource = state.resources.find(member);
    if (resource != state.resources.end() && resource->second.preferred == target) resource->second.preferred.reset();
  }
}

/// What a probe missed on that node may have come with the resource that has started there, such as a file system.
void probe_again_after(ClusterState& state, const ClusterConfig& config, const ObjectId& started, NodeId node) {
  const auto probe_again = [&](const ObjectId& id) {
    ResourceOnNode& on = state.resources[id].on[node];
    if (on.unavailable) on.probed = false;
  };
  const Group* group = config.group_of(started);
  if (group != nullptr) std::for_each(std::ranges::find(group->members, started), group->members.end(), probe_again);
  for (const OrderConstraint& order : config.orders) {
    const bool first = order.first == started || (group != nullptr && order.first == group->id);
    if (first) std::ranges::for_each(primitives_of(config, order.then), probe_again);
  }
}

}  // namespace

PolicyInput NodeCore::Impl::policy_input() const {
  return {effective_, state_, may_decide(), unsafe_.empty() ? std::string{} : unsafe_.front().text};
}

void NodeCore::Impl::refresh_plan() {
  if (!plan_dirty_) return;
  plan_.reset();
  if (demand_against(identity_.id) != nullptr) targeted_until_ = now_ + fence_delay() / 2;
  fence_demands_ = fence_demands(policy_input());
  plan_dirty_ = false;
  plan_is_new_ = true;
  favoured_by_plan_.reset();
  spread_by_plan_.reset();
}

/// The coordinator's part. Orders of one round are given together; the next round waits until all of them have been
/// delivered, so a decision is never made beside an order that is still on its way.
void NodeCore::Impl::maintain_orders() {
  if (plan_ && plan_->operations.empty()) return;
  const bool may_decide = acting_coordinator(state_) == identity_.id && can_send() && !awaiting_hellos_ && !syncing_ &&
                          !state_.fork && damaged_.empty() && orders_in_flight_.empty();
  if (!may_decide) return;
  if (!plan_) plan_ = make_plan(policy_input());
  for (const PlannedOp& op : plan_->operations) {
    const bool out_of_turn =
        (mutant::active("M27") && op.action == Action::stop) ||
        (mutant::active("M18") && op.action == Action::start && !op.ready && op.waits_for.front().rule == "stop");
    if (!op.ready && !out_of_turn) continue;
    // A node that has just been asleep may be out of date about everything (S12).
    if (op.action == Action::start && must_prove_fresh_ && !solo_stream_ && !mutant::active("M12")) continue;
    if (op.action == Action::start && start_is_delayed(op)) continue;
    give_order(op);
  }
}

void NodeCore::Impl::give_order(const PlannedOp& op) {
  const NodeState& target = state_.nodes[op.node];
  const bool reachable = target.membership != Membership::absent && target.reported;
  if (!reachable || (op.action == Action::start && target.membership != Membership::joined)) return;
  Order order{{state_.stream_epoch, ++order_sequence_, identity_.id},
              op.resource,
              op.node,
              op.action,
              chain_.committed().position,
              op.why.text};
  if (!send(order)) return;
  orders_in_flight_.insert({op.resource, op.node});
  trace(TraceKind::decision, {{"rule", op.why.rule},
                              {"why", op.why.text},
                              {"what", fmt::format("{} {} on {}", to_string(op.action), op.resource, op.node.get())}});
}

void NodeCore::Impl::apply(NodeId sender, const Order& body, const StreamMessage& message) {
  if (sender == identity_.id) orders_in_flight_.erase({body.resource, body.node});
  const auto found = state_.resources.find(body.resource);
  const Primitive* primitive = effective_.primitive(body.resource);
  const bool superseded = body.config != chain_.committed().position || acting_coordinator(state_) != sender;
  if (found == state_.resources.end() || chain_.committed().config.primitive(body.resource) == nullptr || superseded)
    return reject(message, "an order that was given before a change of the configuration or of the coordinator");
  ResourceOnNode& on = found->second.on[body.node];
  if (on.pending) return;  // one operation at a time (S9)
  // It was given before its sender knew that the node is leaving: nothing may be begun there behind its clean leave.
  if (body.action == Action::start && state_.nodes[body.node].leaving) return reject(message, "the node is leaving");
  if (body.action == Action::start &&
      policy::is_being_deleted(state_, *chain_.committed().config.primitive(body.resource)))
    return reject(message, "the resource is being deleted");
  on.pending = PendingOp{body.id, body.action, body.why};
  tell_order(body);
  if (body.action == Action::start) on.needs_stop = false;  // from here on it is about what this start makes
  if (body.action == Action::start) on.may_run = MayRun{state_.nodes[body.node].incarnation.boot, body.id};
  if (body.node != identity_.id || primitive == nullptr) return;
  const Duration timeout =
      operation_timeout(effective_, primitive->operations,
                        body.action == Action::probe ? "monitor" : to_string(body.action), Duration{0});
  auto job = make_job(body.resource, body.action, Duration{0}, timeout);
  if (!job) return;
  if (body.action == Action::start) job->not_after = now_ + limits::order_fresh;
  executor_.accept(body, std::move(*job), now_);
  if (is_overridden(*primitive, body.action) || (body.action == Action::start && awaits_unfencing())) {
    executor_.refuse(body.resource, now_ + limits::order_fresh);
  }
  if (body.action == Action::start && !fresh_for_start()) {
    executor_.void_unbegun(true, "this node was paused and has not confirmed its membership since");
  }
}

/// By an emergency command of this node, of which the coordinator knows nothing before it is committed (S3b).
bool NodeCore::Impl::is_overridden(const Primitive& primitive, Action action) const {
  if (overrides_.empty() || action == Action::probe) return false;
  if (is_left_alone(effective_, options_, primitive.id, identity_.id)) return true;
  return action == Action::start &&
         (resource_options(effective_, options_, primitive, effective_.group_of(primitive.id)).stopped ||
          node_options(*effective_.node(identity_.id)).standby);
}

bool NodeCore::Impl::fresh_for_start() const {
  return solo_stream_ || !must_prove_fresh_ || mutant::active("M12");
}

std::optional<RunAgent> NodeCore::Impl::make_job(const ObjectId& resource, Action action, Duration interval,
                                                 Duration timeout) const {
  const Primitive* primitive = effective_.primitive(resource);
  if (primitive == nullptr) return std::nullopt;
  RunAgent job;
  job.resource = resource;
  job.agent = primitive->agent;
  job.action = action;
  job.interval = interval;
  job.parameters = primitive->parameters;
  job.meta = primitive->meta;
  job.node_name = identity_.name;
  job.timeout = timeout;
  return job;
}

void NodeCore::Impl::maintain_executor() {
  for (ExecRequest& request : executor_.advance(now_)) execute(std::move(request));
  trace_operations();
  // Not before the join report: until then nobody waits for a result, and a failed stop would be lost (S2).
  const NodeState& self = state_.nodes[identity_.id];
  if (can_send() && !syncing_ && !awaiting_hellos_ && self.membership != Membership::absent && self.reported) {
    for (OpResult& result : executor_.to_propose()) {
      result.soon_after_start = result.action == Action::monitor && is_soon_after_start(result.resource);
      send(result);
    }
  }
  if (const auto next = executor_.next_wakeup(); next) wake_at(*next);
}

void NodeCore::Impl::trace_operations() {
  for (const ExecutorNote& note : executor_.take_notes()) {
    TraceText text{{"resource", note.job.resource},
                   {"action", std::string{to_string(note.job.action)}},
                   {"op", op_text(note.job.op)},
                   {"run", std::to_string(note.job.run)}};
    if (note.begin) {
      const bool alone = !peer() || state_.nodes[*peer()].membership == Membership::absent;
      text["mode"] = solo_stream_ ? "solo" : alone && !state_.solo ? "inplace" : "normal";
      if (note.job.action == Action::start) text["evidence"] = evidence_text();
      trace(TraceKind::op_begin, std::move(text));
    } else {
      text["status"] = to_string(note.outcome->status);
      text["rc"] = std::to_string(note.outcome->exit_code);
      trace(TraceKind::op_end, std::move(text));
    }
  }
}

bool NodeCore::Impl::is_failed_stop(Action action, const OpOutcome& outcome) {
  return action == Action::stop && outcome.status != OpStatus::voided && outcome.status != OpStatus::not_installed &&
         !exited_with(outcome, 0);
}

void NodeCore::Impl::apply(NodeId sender, const OpResult& body, const StreamMessage&) {
  apply_outcome(sender, body);
  // By a damaged store nobody knows the resource, but its stop has failed all the same (S2).
  if (sender == identity_.id && !damaged_.empty() && is_failed_stop(body.action, body.outcome)) {
    note_stop_failed(body.resource, true);
  }
  if (sender == identity_.id) executor_.delivered(body);  // after it: a failed stop is held by now
  if (body.id.valid()) hasten_tick();
}

void NodeCore::Impl::apply_outcome(NodeId node, const OpResult& result) {
  const auto found = state_.resources.find(result.resource);
  const Primitive* primitive = chain_.committed().config.primitive(result.resource);
  if (found == state_.resources.end() || primitive == nullptr) return;
  ResourceOnNode& on = found->second.on[node];
  const bool order = result.id.valid();
  if (order && (!on.pending || on.pending->id != result.id) && !mutant::active("PM2")) return;
  if (!order && (on.pending || result.highest < on.highest_op)) return;  // an order has overtaken this monitor
  if (!order && !on.probed) return;  // a probe comes first: under maintenance it may have been moved (S11)
  on.highest_op = std::max(on.highest_op, result.highest);
  if (order) on.pending.reset();
  const Node* config_node = chain_.committed().config.node(node);
  const bool maintenance = config_node != nullptr && node_options(*config_node).maintenance;
  OpOutcome outcome = result.outcome;
  if (mutant::active("M03") && result.action == Action::stop) outcome = OpOutcome{};
  // Of a node that joins anew the last place is all that is known; two copies may have been seen running.
  const bool seen_up =
      on.activity == Activity::unknown ? found->second.last_node == node : on.activity != Activity::stopped;
  const bool ran = on.may_run && (seen_up || on.stop_failed);
  const FailureEffect effect = classify(chain_.committed().config, *primitive, result.action, result.interval, outcome,
                                        {maintenance, ran, is_idle(on), state_.first_release_rules});
  if (outcome.status == OpStatus::voided && result.action == Action::start && on.may_run &&
      on.may_run->since == result.id) {
    // Never begun: it may run only what it may have run before this order; a new probe tells.
    on.may_run.reset();
    on.probed = false;
  }
  if (outcome.status == OpStatus::cancelled && result.action == Action::start) on.probed = false;
  if (!effect.applies) return;
  tell_outcome(node, result, effect);
  apply_effect(found->second, node, result.action, result.interval, outcome, effect);
  count_quick_failure(node, result, effect);
  if (outcome.other_parameters && effect.activity == Activity::running) on.needs_stop = true;
  if (result.action == Action::start && effect.activity == Activity::running) {
    probe_again_after(state_, chain_.committed().config, result.resource, node);
  }
  // Instead of a fencing: a probe can show that the failed start has left nothing running (E2).
  if (effect.stop_failed && is_misconfigured(found->second, on)) on.probed = false;
  const bool current = !on.may_run || result.highest >= on.may_run->since || mutant::active("PM2");
  const bool proves_stopped = effect.activity == Activity::stopped && order && !effect.stop_failed &&
                              (result.action == Action::stop || result.action == Action::probe);
  if (proves_stopped && current) {
    on.may_run.reset();
    on.stop_failed = false;
    if (node == identity_.id) note_stop_failed(result.resource, false);
  }
  // Down by what proves nothing: it died while nobody managed it, or its agent is missing. No stop follows: a probe has
  // to tell, or it could run nowhere else.
  if (on.activity == Activity::stopped && on.may_run && !on.needs_stop) on.probed = false;
  // It was looked for as it had been started. Somebody may have started it by hand as it is configured now.
  if (proves_stopped && outcome.other_parameters && exited_with(outcome, static_cast<int>(OcfExit::not_running)))
    on.probed = false;
  if (effect.activity == Activity::running || effect.activity == Activity::failed) {
    if (!on.may_run) on.may_run = MayRun{state_.nodes[node].incarnation.boot, on.highest_op};
  }
  const bool of_a_join = result.action == Action::probe && state_.nodes[node].membership == Membership::present;
  if (of_a_join && effect.activity != Activity::running)
    look_beside_joiner(state_, chain_.committed().config, result.resource, node);
  // Cleaned up, looked at again, and it runs: it may be stopped once more. It stays in the may-run set (S2).
  const bool looked_again = order && result.action == Action::probe && on.failures.empty();
  if (looked_again && on.stop_failed && effect.activity == Activity::running) {
    on.stop_failed = false;
    if (node == identity_.id) note_stop_failed(result.resource, false);
  }
  if (effect.stop_failed && node == identity_.id) note_stop_failed(result.resource, true);
  if (effect.activity == Activity::running && found->second.preferred == node) found->second.preferred.reset();
  if (effect.failure && result.action == Action::start && effect.activity != Activity::running) {
    give_up_move(state_, chain_.committed().config, result.resource, node);
  }
  if (effect.failure || effect.unavailable) {
    log(Level::warning, fmt::format("{} {} on {}: {} ({}) {}", result.resource, to_string(result.action), name_of(node),
                                    to_string(outcome.status), outcome.exit_code, outcome.reason));
  }
}

/// The mark of a failed stop survives everything but evidence (S2), so it goes to the disk of its node. Until it is
/// there duet-execd keeps the result: a duetd that dies meanwhile learns of it again (S20).
void NodeCore::Impl::note_stop_failed(const ObjectId& resource, bool failed) {
  if (stop_failed_.contains(resource) == failed) return;
  if (failed) {
    stop_failed_.insert_or_assign(resource, me_.boot);
    if (!mutant::active("PM6")) executor_.hold_stops(resource);
  } else {
    stop_failed_.erase(resource);
    executor_.release_stops(resource);
  }
  marks_owed_.insert(resource);
  owe({StoreStopFailed{resource, me_.boot, failed}}, [this, resource] {
    marks_owed_.erase(marks_owed_.find(resource));
    if (!marks_owed_.contains(resource)) executor_.release_stops(resource);
  });
}

void NodeCore::Impl::maintain_monitors() {
  if (!plan_is_new_) return;
  const std::vector<MonitorDue> monitors = wanted_monitors(effective_, state_, identity_.id);
  maintain_watches(monitors);
  std::vector<WantedMonitor> wanted;
  const bool member = state_.nodes[identity_.id].membership != Membership::absent && !syncing_;
  if (!member) return;  // what is watched goes on as it is; results wait for the stream
  for (const MonitorDue& monitor : monitors) {
    auto job = make_job(monitor.resource, Action::monitor, monitor.interval, monitor.timeout);
    if (!job) continue;
    job->check_level = monitor.check_level;
    wanted.push_back({std::move(*job), monitor.start_delay});
  }
  executor_.forget_all_but([this](const ObjectId& resource) { return known_agents_.contains(resource); });
  executor_.want_monitors(std::move(wanted), now_);
}

/// A hint has a monitor run at once; what has none, because somebody took it away, is not looked at.
void NodeCore::Impl::maintain_watches(const std::vector<MonitorDue>& monitors) {
  if (!executor_.is_connected()) return;
  std::set<ObjectId> wanted;
  for (const MonitorDue& monitor : monitors) {
    const ObjectId& id = monitor.resource;
    const ResourceOnNode* on = state_.find(id, identity_.id);
    const Primitive* primitive = effective_.primitive(id);
    if (on == nullptr || primitive == nullptr || on->activity != Activity::running) continue;
    if (!wanted.insert(id).second) continue;
    const WatchResource watch{id, primitive->agent, primitive->parameters};
    const auto known = watched_.find(id);
    const bool same =
        known != watched_.end() && known->second.agent == watch.agent && known->second.parameters == watch.parameters;
    if (same) continue;
    execute(watch);
    watched_.insert_or_assign(id, watch);
  }
  for (auto item = watched_.begin(); item != watched_.end();) {
    if (wanted.contains(item->first)) {
      ++item;
      continue;
    }
    execute(UnwatchResource{item->first});
    item = watched_.erase(item);
  }
}

/// failure-timeout: the coordinator's clock decides, the stream tells both (protocol.md 2).
void NodeCore::Impl::maintain_expiry() {
  if (!plan_is_new_ && expiry_.empty()) return;  // what adds a failure or a time-out changes the plan
  std::set<std::pair<ObjectId, NodeId>> failing;
  for (const auto& [id, resource] : state_.resources) {
    const bool fine = std::all_of(resource.on.begin(), resource.on.end(),
                                  [](const auto& item) { return item.second.failures.empty(); });
    const Primitive* primitive = fine ? nullptr : effective_.primitive(id);
    if (primitive == nullptr) continue;
    for (const auto& [node, on] : resource.on) {
      const auto expiry = failure_expiry(effective_, *primitive, on);
      if (!expiry) continue;
      std::int64_t last = 0;
      std::int64_t sum = 0;
      for (const FailureRecord& failure : on.failures) {
        last = std::max(last, failure.last.unix_ms);
        sum += failure.count;
      }
      const auto key = std::pair{id, node};
      failing.insert(key);
      auto& [seen, since] = expiry_.try_emplace(key, last + sum, now_).first->second;
      if (seen != last + sum) {  // a new failure prolongs all
        seen = last + sum;
        since = now_;
      }
      const bool over = now_ >= since + *expiry && acting_coordinator(state_) == identity_.id;
      if (over && send(FailureExpired{id, node})) since = now_ + 5s - *expiry;  // said again then, if it gets lost
      wake_at(since + *expiry);
    }
  }
  std::erase_if(expiry_, [&](const auto& item) { return !failing.contains(item.first); });
}

void NodeCore::Impl::apply(NodeId, const FailureExpired& body, const StreamMessage&) {
  const auto found = state_.resources.find(body.resource);
  if (found == state_.resources.end()) return;
  ResourceOnNode& on = found->second.on[body.node];
  if (body.cause == FailureExpired::Cause::stable) {
    on.quick_failures = 0;
    return;
  }
  if (on.stop_failed) return;  // S2
  found->second.forget_failures(body.node);
  if (on.unavailable) on.probed = false;
  if (body.node == identity_.id) executor_.tell_again(body.resource);  // it may still be failing
  const bool network = body.cause == FailureExpired::Cause::network_back;
  tell_turn({.kind = EventKind::resource, .node = body.node, .subject = body.resource},
            {network ? EventAction::clear : EventAction::expire, EventResult::ok});
}

}  // namespace duet

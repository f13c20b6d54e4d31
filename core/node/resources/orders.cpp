// SPDX-License-Identifier: Apache-2.0
// See orders.hpp.
#include "core/node/resources/orders.hpp"

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/mutant.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/takeover.hpp"
#include "core/policy/trouble.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

void OrderDispatcher::poll() {
  if (planner_.is_known_to_be_idle() || !undelivered_.empty() || acting_coordinator(state_) != self()) return;
  if (plan_status_.is_postponed()) return;
  if (!channel_.can_send() || channel_.is_merging() || state_.fork || !config_.is_usable()) return;
  had_quorum_ = view_.is_quorate();
  for (const PlannedOp& op : planner_.plan().operations) {
    if (may_give(op)) give(op);
  }
  for (const RoleChangeEnd& end : planner_.plan().ended_changes) {
    ++sequence_;
    if (channel_.send(end)) undelivered_.insert({end.resource, NodeId{}});
  }
}

bool OrderDispatcher::may_give(const PlannedOp& op) {
  const bool start = activates(op.action);
  const bool out_of_turn = (mutant::active("M27") && op.action == Action::stop) ||
                           (mutant::active("M18") && start && !op.ready && op.waits_for.front().reason == Reason::stop);
  if (!op.ready && !out_of_turn) return false;
  if (start && (!heartbeat_.allows_starts() || retries_.delays(op))) return false;
  const NodeState& target = state_.node(op.node);
  return target.reported && (start ? target.membership == Membership::joined : target.membership != Membership::absent);
}

void OrderDispatcher::give(const PlannedOp& op) {
  const OpId id{state_.stream_epoch, ++sequence_, self()};
  Order order{
      id, op.resource, op.node, op.action, config_.entry().position, policy::attributed(op.why.text, state_), op.step};
  incidents_.explain(order, op.why, planner_.plan());
  if (!channel_.send(std::move(order))) return;
  undelivered_.insert({op.resource, op.node});
  step_.trace(TraceKind::decision,
              {{"rule", std::string{to_string(op.why.reason)}},
               {"why", op.why.text},
               {"what", formatted("{} {} on {}", to_string(op.action), op.resource, op.node.get())}});
}

const char* OrderDispatcher::obstacle_to_start(const Order& order) {
  // Quorum is reported on another connection, so its loss can overtake the request (S6). Two members have quorum
  // whatever was reported last, and must apply each request alike.
  if (had_quorum_ && !view_.is_quorate() && view_.group().size() == 1) return "quorum was lost after the decision";
  // The same holds for an answer, which only a node that is alone listens for (S26).
  if (policy::address_obstacle(state_.resources.at(order.resource))) return "its address is not known to be free";
  NodeId target = order.node;
  for (const auto& [id, on] : state_.resources.at(order.resource).on) {
    if (order.action != Action::migrate_to || id == order.node) continue;
    if (on.pending || state_.node(id).membership != Membership::joined) return "its target is not ready";
    target = id;
  }
  // The coordinator did not know yet that the node is leaving. Nothing may start there after the clean leave.
  if (state_.node(target).leaving) return "the node is leaving";
  if (policy::is_being_uncloned(state_, config_.committed(), order.resource)) {
    return "its clone is being removed";
  }
  const bool deleted = policy::is_being_deleted(state_, *config_.committed().primitive(order.resource));
  return deleted ? "the resource is being deleted" : nullptr;
}

bool OrderDispatcher::apply(StateWriter& writer, const StreamMessage& message, const Order& order) {
  if (message.sender == self()) undelivered_.erase({order.resource, order.node});
  const ResourceOnNode* on = state_.find(order.resource, order.node);
  const bool superseded = order.config != config_.entry().position || acting_coordinator(state_) != message.sender;
  if (on == nullptr || config_.committed().primitive(order.resource) == nullptr || superseded) {
    filter_.reject(message, "an order that was given before a change of the configuration or of the coordinator");
    return false;
  }
  if (on->pending) return false;  // one operation at a time (S9)
  if (const char* obstacle = activates(order.action) ? obstacle_to_start(order) : nullptr) {
    filter_.reject(message, obstacle);
    return false;
  }
  writer.apply_order(order);
  if (order.action != Action::notify) events_.ordered(order);
  incidents_.ordered(order);
  return true;
}

void OrderDispatcher::apply(StateWriter& writer, NodeId sender, const RoleChangeEnd& end) {
  if (sender == self()) undelivered_.erase({end.resource, NodeId{}});
  if (acting_coordinator(state_) == sender) writer.end_role_change(end);
}

void OrderDispatcher::on_new_epoch() {
  sequence_ = 0;
  undelivered_.clear();
}

void OrderDispatcher::check() const {
  DUET_INVARIANT(undelivered_.size() <= sequence_);
}

}  // namespace duet::node

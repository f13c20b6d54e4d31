// SPDX-License-Identifier: Apache-2.0
// See start_retry.hpp. What a retry would do is read from the plan for a state without the failures.
#include "core/policy/start_retry.hpp"

#include <set>

#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/retry_options.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/monitors.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

/// A start that hung or was killed may have left anything behind, and each repetition risks a failed stop.
bool ends_retries(const ResourceOnNode& place) {
  return place.stop_failed || std::ranges::any_of(place.failures, [](const FailureRecord& failure) {
           const bool was_cut_short =
               failure.last.status == OpStatus::timed_out || failure.last.status == OpStatus::error;
           return failure.action == Action::stop || (failure.action == Action::start && was_cut_short);
         });
}

/// A resource and all that groups and constraints tie to it.
class RetriedService {
 public:
  RetriedService(const PolicyInput& input, const ObjectId& id)
      : input_{input}, members_{related_primitives(input.config, {id})} {
    for (const ObjectId& member : members_) {
      for (const Node& node : input.config.nodes) {
        const ResourceOnNode* on = input.state.find(member, node.id);
        is_busy_ = is_busy_ || on == nullptr || on->pending;
        if (on != nullptr && on->may_run) active_.insert(member);
      }
    }
    has_only_network_ = std::ranges::all_of(active_, [this](const ObjectId& one) { return is_network(one); });
  }

  [[nodiscard]] std::vector<std::pair<ObjectId, NodeId>> retry(const ObjectId& id, NodeId node) const {
    if (is_busy_ || active_ == members_ || !may_forget(id, node)) return {};
    // Between the stop and the start of a restart or move, a service runs nowhere, but not because of a failed start.
    const auto is_own = [this](const PlannedOp& op) { return members_.contains(op.resource); };
    if (std::ranges::any_of(make_plan(input_).operations, is_own)) return {};
    std::vector<std::pair<ObjectId, NodeId>> forgotten;
    ClusterState state = input_.state;
    for (const ObjectId& member : members_) {
      for (const NodeId at : state.joined()) {
        // The instances of a clone are retried together, because the second one is not retried once the first runs.
        if ((at != node && input_.config.clone_around(member) == nullptr) || !may_forget(member, at)) continue;
        state.resources.at(member).forget_failures(at);
        forgotten.emplace_back(member, at);
      }
    }
    if (!only_heals(make_plan({input_.config, state, input_.quorate, input_.unsafe, false}))) return {};
    return forgotten;
  }

 private:
  [[nodiscard]] const AgentRef& agent_of(const ObjectId& id) const { return input_.config.primitive(id)->agent; }
  [[nodiscard]] bool is_network(const ObjectId& id) const { return is_address_or_route(agent_kind(agent_of(id))); }

  [[nodiscard]] bool may_forget(const ObjectId& id, NodeId node) const {
    return (has_only_network_ || !active_.contains(id)) && is_retriable(input_.config, input_.state, id, node) &&
           is_idle(*input_.state.find(id, node));
  }

  /// The plan has no operation yet for a move that waits, nor for what is probed again after an earlier start.
  [[nodiscard]] bool may_be_touched_later(const ObjectId& id, const Plan& plan) const {
    const Reason reason = plan.placement.at(id).why.reason;
    const auto is_unavailable = [](const auto& place) { return place.second.unavailable.has_value(); };
    return reason == Reason::stays_for_now || reason == Reason::awaits_instance || reason == Reason::failback_delay ||
           (!active_.contains(id) && std::ranges::any_of(input_.state.resources.at(id).on, is_unavailable));
  }

  [[nodiscard]] bool only_heals(const Plan& plan) const {
    std::set<ObjectId> touched;
    bool begins = false;
    bool heals = false;
    bool heals_server = false;
    for (const PlannedOp& op : plan.operations) {
      if (!members_.contains(op.resource)) continue;
      touched.insert(op.resource);
      begins = begins || op.ready;
      if (op.action != Action::start || active_.contains(op.resource)) continue;
      heals = true;
      heals_server = heals_server || !is_network(op.resource);
    }
    // Addresses and routes serve nothing while the server behind them is down, so they may follow it.
    const bool may_move = has_only_network_ && heals_server;
    return begins && heals && plan.fences.empty() && std::ranges::none_of(members_, [&](const ObjectId& id) {
             if (!touched.contains(id) && !may_be_touched_later(id, plan)) return false;
             return handles_storage(agent_of(id)) || is_promotable(input_.config, id) ||
                    (active_.contains(id) && !may_move);
           });
  }

  const PolicyInput& input_;
  const std::set<ObjectId> members_;
  std::set<ObjectId> active_;  ///< the members that may run on some node
  bool is_busy_ = false;
  bool has_only_network_ = false;  ///< all of `active_` are addresses and routes
};

}  // namespace

bool is_retriable(const ClusterConfig& config, const ClusterState& state, const ObjectId& id, NodeId node) {
  const ResourceOnNode* on = state.find(id, node);
  const auto is_ban = [&](const FailureRecord& failure) {
    if (failure.last.status != OpStatus::done) return false;
    if (failure.action == Action::start) return failure.count >= Score::infinite;
    // The probe of a retry may meet the same fault as the start before it.
    return failure.action == Action::probe && on->retries > 0 && (on->hard_ban || state.resources.at(id).fatal);
  };
  if (on == nullptr || on->caused_fencing || std::ranges::none_of(on->failures, is_ban)) return false;
  const Primitive* primitive = config.primitive(id);
  return primitive != nullptr && state.node(node).membership == Membership::joined &&
         wants_retries(config, *primitive) && worst_on_fail(config, *primitive, *on) == OnFail::restart &&
         std::ranges::none_of(state.resources.at(id).on, [](const auto& place) { return ends_retries(place.second); });
}

std::vector<std::pair<ObjectId, NodeId>> start_retry(const PolicyInput& input, const ObjectId& id, NodeId node) {
  return RetriedService{input, id}.retry(id, node);
}

}  // namespace duet

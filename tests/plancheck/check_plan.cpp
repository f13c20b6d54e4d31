// SPDX-License-Identifier: Apache-2.0
// See check_plan.hpp.
#include "tests/plancheck/check_plan.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/text.hpp"
#include "core/policy/edges.hpp"
#include "core/policy/phases.hpp"
#include "core/policy/verdict.hpp"
#include "tests/plancheck/requirements.hpp"

namespace duet::plancheck {

namespace {

bool brings_up(const PlannedOp& op) {
  return op.action == Action::promote || local_effect(op.action) == Action::start;
}

class PlacementCheck {
 public:
  PlacementCheck(const policy::Assessment& facts, const Plan& plan)
      : facts_{facts}, picture_{facts.picture}, plan_{plan}, placed_{assignment_of(picture_, plan)} {}

  [[nodiscard]] std::vector<std::string> run() const {
    std::vector<std::string> faults;
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      if (!placed_[i] || is_pinned(i)) continue;
      const std::string_view ban = ban_of(i, *placed_[i]);
      if (!ban.empty()) faults.push_back(formatted("{} despite {}", placed_text(i), ban));
    }
    for (const Requirement& one : requirements_of(picture_)) {
      if (one.is_met(placed_) || is_exempt(one)) continue;
      faults.push_back(formatted("{} {} {} despite {}", placed_text(one.follower),
                                 one.kind == Requirement::Kind::apart ? "with" : "without",
                                 picture_.resources[one.leaders.front()].name(), one.source));
    }
    for (const PlannedOp& op : plan_.operations) {
      const auto& decisions = op.action == Action::promote ? plan_.promotion : plan_.placement;
      if (!brings_up(op) || decisions.at(op.resource).includes(op.node)) continue;
      faults.push_back(formatted("{} is not placed on {}, but has a {} there", op.resource,
                                 picture_.input.config.node_name(op.node), to_string(op.action)));
    }
    for (std::size_t i = 0; i < placed_.size(); ++i) {
      const std::string_view obstacle = obstacle_beside_lost_node(i);
      if (obstacle.empty()) continue;
      faults.push_back(formatted("{} starts beside a lost node, but {}", picture_.resources[i].id(), obstacle));
    }
    return faults;
  }

 private:
  /// S1c. Empty unless resource `i` is an instance that begins to start although the lost node may run the other one.
  [[nodiscard]] std::string_view obstacle_beside_lost_node(std::size_t i) const {
    const policy::Resource& instance = picture_.resources[i];
    if (!instance.home || instance.is_role || picture_.nodes.size() != 2 || !begins(i, *instance.home)) return {};
    const std::size_t other = 1 - *instance.home;
    const ClusterConfig& config = picture_.input.config;
    const ResourceOnNode* there = picture_.input.state.find(instance.id(), picture_.nodes[other].id);
    if (picture_.nodes[other].live || picture_.nodes[other].state->evidence || there == nullptr || !there->may_run)
      return {};
    if (there->waived) return {};  // S26
    if (!there->sibling_ran) return "it did not run at the loss";
    const AgentRef& agent = instance.primitive->agent;
    if (agent.standard == "ocf" && agent_kind(agent) == AgentKind::other) return "its agent is unknown";
    if (is_notified(config, *instance.primitive)) return "it gets notifications";
    for (const ObjectId& id : related_primitives(config, {instance.id()})) {
      if (is_promotable(config, id)) return "it is tied to a role";
      if (handles_storage(config.primitive(id)->agent)) return "it is tied to storage or DLM";
    }
    const policy::Resource& sibling = picture_.resources[picture_.sibling(i, other)];
    const auto bans = [](const LocationConstraint* one) { return one->score.is_minus_infinity(); };
    const auto confines = [&](std::size_t index) {
      const policy::ColocationEdge& edge = picture_.colocations[index];
      return edge.score.is_minus_infinity() || (edge.score.is_infinity() && !edge.on);
    };
    const bool is_confined =
        std::ranges::any_of(sibling.locations, bans) || std::ranges::any_of(sibling.colocations, confines);
    return is_confined ? "it is not allowed on both nodes" : "";
  }

  [[nodiscard]] std::string placed_text(std::size_t i) const {
    return formatted("{} is placed on {}", picture_.resources[i].name(), picture_.nodes[*placed_[i]].name);
  }

  /// Whether the plan only records where resource `i` already is.
  [[nodiscard]] bool is_pinned(std::size_t i) const { return facts_.resources[i].pinned == placed_[i]; }

  [[nodiscard]] std::string_view ban_of(std::size_t i, std::size_t n) const {
    const policy::Resource& resource = picture_.resources[i];
    bool is_named = false;
    for (const LocationConstraint* location : resource.locations) {
      if (location->node != picture_.nodes[n].id) continue;
      if (location->score.is_minus_infinity()) return location->id;
      is_named = true;
    }
    if (facts_.resources[i].nowhere) return to_string(facts_.resources[i].nowhere->reason);
    if (facts_.nodes[n].obstacle) return to_string(facts_.nodes[n].obstacle->reason);
    if (resource.is_role) return {};  // the remaining bans are checked for the role's instance
    if (!picture_.options.symmetric_cluster && !is_named) return "symmetric-cluster=false";
    const ResourceOnNode& state = *resource.on[n];
    const std::int32_t threshold = resource.options.migration_threshold;
    const bool has_failed_too_often = threshold > 0 && state.fail_count() >= threshold;
    if (state.caused_fencing && has_plain_alternative(i, n)) return "the fencing that it caused";
    return state.hard_ban || state.unavailable || has_failed_too_often ? "its failures" : "";
  }

  /// Whether the other node can run the whole group of resource `i`, and no constraint ties it to another resource.
  [[nodiscard]] bool has_plain_alternative(std::size_t i, std::size_t n) const {
    const auto& members = picture_.units[picture_.resources[i].unit].members;
    const ClusterConfig& config = picture_.input.config;
    if (picture_.nodes.size() != 2 || !config.colocations.empty() || !config.orders.empty()) return false;
    return std::ranges::all_of(members, [&](std::size_t member) {
      const NodeVerdict own = policy::own_verdict(facts_, member, 1 - n);
      return own.allowed && own.score >= Score{0} && !is_out_of_reach(member);
    });
  }

  [[nodiscard]] bool begins(std::size_t i, std::size_t n) const {
    const policy::Resource& resource = picture_.resources[i];
    return std::ranges::any_of(plan_.operations, [&](const PlannedOp& op) {
      if (!op.ready || op.resource != resource.id()) return false;
      if (op.node != picture_.nodes[n].id) return op.action == Action::migrate_to;
      return brings_up(op) && (op.action == Action::promote) == resource.is_role;
    });
  }

  /// Whether resource `i` is left to the administrator, or may be running on a node that has not joined.
  [[nodiscard]] bool is_out_of_reach(std::size_t i) const {
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      if (!picture_.nodes[n].joined && facts_.at(i, n).state->may_run) return true;
    }
    return facts_.resources[i].is_manual || facts_.resources[i].pinned;
  }

  [[nodiscard]] bool is_exempt(const Requirement& one) const {
    const std::size_t n = *placed_[one.follower];
    if (is_pinned(one.follower) || (one.only_to_start && !begins(one.follower, n))) return true;
    return std::ranges::any_of(one.leaders, [&](std::size_t leader) {
      if (one.kind != Requirement::Kind::after && !picture_.resources[leader].may_be_on(n)) return false;
      const policy::Copy& copy = facts_.at(leader, n);
      const bool is_there = copy.occupies() || copy.is_changing() || begins(leader, n);
      if (one.kind == Requirement::Kind::apart && !is_there) return true;
      // If later members run after an unmanaged one, their node counts as the group's node.
      const std::size_t last = picture_.units[picture_.resources[leader].unit].members.back();
      const bool is_outsider = picture_.resources[one.follower].unit != picture_.resources[leader].unit;
      if (one.kind == Requirement::Kind::together && is_outsider && facts_.resources[leader].is_manual &&
          placed_[last] == n)
        return true;
      return is_out_of_reach(leader) && (!begins(one.follower, n) || facts_.at(one.follower, n).is_current);
    });
  }

  const policy::Assessment& facts_;
  const policy::Picture& picture_;
  const Plan& plan_;
  Assignment placed_;
};

/// A plan describes its dependencies only as text, so the edges are derived again from its placement.
policy::ActionGraph graph_of(const policy::Assessment& facts, const Plan& plan) {
  policy::Placement placed;
  for (const auto node : assignment_of(facts.picture, plan)) {
    placed.push_back({node, {}, std::vector<NodeVerdict>(facts.nodes.size())});
  }
  const std::vector<policy::Need> needs = policy::find_needs(facts, placed);
  policy::ActionGraph graph = policy::build_graph(facts, placed, needs);
  static_cast<void>(policy::add_phases(facts, needs, graph));
  policy::add_serialization(facts, graph);
  return graph;
}

}  // namespace

std::vector<std::string> check_plan(const policy::Picture& picture, const Plan& plan) {
  const policy::Assessment facts = policy::assess(picture);
  std::vector<std::string> faults = PlacementCheck{facts, plan}.run();
  if (std::ranges::count(plan.operations, false, &PlannedOp::ready) > 1) {
    if (auto cycle = find_wait_cycle(picture, graph_of(facts, plan))) faults.push_back(std::move(*cycle));
  }
  if (auto stop = find_needless_stop(facts, plan)) faults.push_back(std::move(*stop));
  return faults;
}

}  // namespace duet::plancheck

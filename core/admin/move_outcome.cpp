// SPDX-License-Identifier: Apache-2.0
// Simulates a move before it is made and, if it would fail, finds the command that would work instead.

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/state/move.hpp"
#include "core/policy/forecast.hpp"
#include "core/policy/plan.hpp"

namespace duet {

namespace {

class MoveTrial {
 public:
  MoveTrial(const ClusterConfig& config, const ClusterState& state, const MoveResource& move, bool quorate)
      : config_{config}, move_{move}, quorate_{quorate}, state_{at_rest(config, state)} {
    const std::vector<ObjectId> named = primitives_of(config, move.id);
    for (const ObjectId& id : moving_together(config, move.id)) {
      const bool first = id == named.front();
      if (place_of(id) && (first || resource_options(config, *config.primitive(id)).critical))
        travellers_.insert(first ? travellers_.begin() : travellers_.end(), id);
    }
    if (!place_of(named.front())) travellers_.clear();  // for a stopped resource, the move only says where to start
  }

  [[nodiscard]] std::optional<Error> refusal() const {
    const ClusterState end = after_move(move_);
    const ObjectId* missing = first_missing(end);
    if (missing == nullptr) return std::nullopt;
    const Plan plan = make_plan({config_, end, quorate_, {}});
    const PlacementDecision& decision =
        (plan.promotion.contains(*missing) ? plan.promotion : plan.placement).at(*missing);
    const NodeVerdict& there = decision.verdicts.at(move_.target);
    Error error{Errc::refused,
                formatted("{} would not end up on {}, so nothing was moved", *missing, config_.node_name(move_.target)),
                there.why.empty() ? hindrance(plan, decision) : there.why.front().text,
                {}};
    for (const ObjectId& id : travellers_) {
      const Why& why = plan.placement.at(id).why;
      const bool is_left_alone = why.reason == Reason::unmanaged || why.reason == Reason::maintenance;
      if (!is_left_alone || is_in_place(config_, end, id, move_.target)) continue;
      error.why = why.text;
      error.fix = "duet why " + id;
      return error;
    }
    // A ban would achieve the move, to an instance that does not serve.
    const bool awaits_instance = there.why.empty() && decision.why.reason == Reason::awaits_instance;
    error.fix = awaits_instance ? "repair that first; see: duet status" : way_out().value_or("");
    for (const ObjectId& id : travellers_) {
      const auto& verdicts = (plan.promotion.contains(id) ? plan.promotion : plan.placement).at(id).verdicts;
      const std::vector<Why>& bans = verdicts.at(move_.target).why;
      if (!error.fix.empty() || bans.empty() || bans.front().reason == Reason::colocation) continue;
      if (const auto obstacle = move_obstacle(config_, state_, {id, move_.target}, quorate_)) {
        error.why = obstacle->what;
        error.fix = obstacle->fix;
      }
    }
    if (error.fix.empty()) error.fix = "duet why " + *missing;
    return error;
  }

 private:
  /// If the target was chosen, the reason for that choice is the move itself, and what is missing is a step.
  [[nodiscard]] std::string hindrance(const Plan& plan, const PlacementDecision& decision) const {
    if (decision.why.reason != Reason::moved || decision.node != move_.target) return decision.why.text;
    const auto held = std::ranges::find_if(plan.operations, [&](const PlannedOp& op) {
      return !op.waits_for.empty() && std::ranges::contains(travellers_, op.resource);
    });
    if (held == plan.operations.end()) return {};
    return formatted("the {} of {} on {} has to wait: {}", to_string(held->action), held->resource,
                     config_.node_name(held->node), held->waits_for.front().text);
  }

  [[nodiscard]] ClusterState at_rest(const ClusterConfig& config, const ClusterState& state) const {
    constexpr std::size_t rounds_per_resource = 10;  // there and back, with both changes of role
    return forecast({config, state, quorate_, {}}, rounds_per_resource * config.primitives.size()).end;
  }

  [[nodiscard]] ClusterState after_move(const MoveResource& move) const {
    ClusterState asked = state_;
    begin_move(config_, asked, move.id, move.target);
    return at_rest(config_, asked);
  }

  [[nodiscard]] std::optional<NodeId> place_of(const ObjectId& id) const {
    for (const Node& node : config_.nodes) {
      if (is_in_place(config_, state_, id, node.id)) return node.id;
    }
    return std::nullopt;
  }

  [[nodiscard]] const ObjectId* first_missing(const ClusterState& end) const {
    const auto found = std::ranges::find_if(
        travellers_, [&](const ObjectId& id) { return !is_in_place(config_, end, id, move_.target); });
    return found == travellers_.end() ? nullptr : &*found;
  }

  [[nodiscard]] bool works_with(const LocationConstraint& constraint) const {
    ClusterConfig changed = config_;
    std::erase_if(changed.locations, [&](const LocationConstraint& item) { return item.id == constraint.id; });
    changed.locations.push_back(constraint);
    return first_missing(at_rest(changed, state_)) == nullptr;
  }

  /// Suggests a command that would achieve the move. Prefers commands that leave no constraint behind.
  [[nodiscard]] std::optional<std::string> way_out() const {
    const NodeId source = *place_of(travellers_.front());
    for (const ColocationConstraint& item : config_.colocations) {
      if (!std::ranges::contains(travellers_, primitives_of(config_, item.resource).front())) continue;
      const MoveResource other{outermost(config_, item.with), item.score < Score{0} ? source : move_.target};
      if (!item.score.is_infinity() && first_missing(after_move(other)) == nullptr)
        return formatted("duet resource move {} {}", other.id, config_.node_name(other.target));
    }
    const ResourceRole role = is_promotable(config_, move_.id) ? ResourceRole::promoted : ResourceRole::started;
    const auto command = [&](std::string_view verb, NodeId node) {
      return formatted("duet resource {} {} {}{}", verb, move_.id, config_.node_name(node),
                       role == ResourceRole::promoted ? " --promoted" : "");
    };
    if (works_with({"cli-prefer-" + move_.id, move_.id, move_.target, Score::infinity(), 0s, role}))
      return command("move-with-constraint", move_.target);
    if (works_with({"", move_.id, source, Score::minus_infinity(), 0s, role})) return command("ban", source);
    return std::nullopt;
  }

  const ClusterConfig& config_;
  const MoveResource& move_;
  const bool quorate_;
  const ClusterState state_;
  std::vector<ObjectId> travellers_;  ///< the running resources that must reach the target; the named one first
};

}  // namespace

std::optional<Error> move_in_vain(const ClusterConfig& config, const ClusterState& state, const MoveResource& move,
                                  bool quorate) {
  return MoveTrial{config, state, move, quorate}.refusal();
}

}  // namespace duet

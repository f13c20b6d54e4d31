// SPDX-License-Identifier: Apache-2.0
// Tries every assignment of nodes, to find what could run although the plan leaves it stopped.

#include <algorithm>
#include <map>

#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/policy/verdict.hpp"
#include "tests/plancheck/check_plan.hpp"
#include "tests/plancheck/requirements.hpp"

namespace duet::plancheck {

namespace {

constexpr std::size_t most_primitives = 6;  // 729 assignments without clones

class Search {
 public:
  Search(const policy::Assessment& facts, const Plan& plan, const Assignment& planned)
      : facts_{facts}, picture_{facts.picture}, plan_{plan}, planned_{planned}, tried_{planned} {}

  std::optional<std::string> run() {
    const bool moves = is_simple();
    for (std::size_t i = 0; i < planned_.size(); ++i) choices_.push_back(choices_of(i, moves));
    if (!completes(0)) return std::nullopt;
    for (std::size_t i = 0; i < planned_.size(); ++i) {
      if (!planned_[i] && is_circular(i)) return std::nullopt;
    }
    return text();
  }

 private:
  [[nodiscard]] bool is_allowed(std::size_t i, std::size_t n) const {
    if (facts_.resources[i].nowhere) return false;
    for (const std::size_t member : picture_.units[picture_.resources[i].unit].members) {
      const ResourceOnNode& place = *facts_.at(member, n).state;
      const bool may_be_spare =
          picture_.resources[member].home && (place.caused_fencing || place.unanswered_starts > 0);
      const auto accepted =
          planned_[member] || may_be_spare ? policy::LastResort::none : policy::LastResort::crash_loop;
      const NodeVerdict own = policy::own_verdict(facts_, member, n, accepted, false);
      if (own.allowed ? own.score < Score{0} : member == i) return false;
    }
    // An anti-colocated resource that is being stopped still occupies the node.
    const auto lingers = [&](std::size_t other) {
      return !planned_[other] && (facts_.at(other, n).occupies() || facts_.at(other, n).is_changing());
    };
    if (std::ranges::any_of(picture_.resources[i].apart, lingers)) return false;
    const NodeVerdict& told = decision_of(picture_.resources[i], plan_).verdicts.at(picture_.nodes[n].id);
    return std::ranges::count(told.why, Reason::promotion_score, &Why::reason) == 0;
  }

  /// The policy places one resource after the other. It promises to make room only for critical followers of one
  /// leader.
  [[nodiscard]] bool is_simple() const {
    const ClusterConfig& config = picture_.input.config;
    std::map<ObjectId, int> leaders;
    const auto is_second = [&](const ColocationConstraint& one) {
      return ++leaders[outermost(config, one.resource)] > 1;
    };
    return std::ranges::none_of(config.colocations, is_second) &&
           std::ranges::all_of(picture_.resources, [](const policy::Resource& one) { return one.options.critical; });
  }

  /// Whether resource `i` need not make room: an anti-colocated follower influences its leader only in a tie.
  [[nodiscard]] bool has_reason_to_stay(std::size_t i) const {
    const Reason reason = decision_of(picture_.resources[i], plan_).why.reason;
    const bool is_tie = reason == Reason::company || reason == Reason::balance || reason == Reason::lowest_id;
    return !is_tie && std::ranges::count(requirements_, Requirement::Kind::apart, &Requirement::kind) > 0;
  }

  /// Whether orders and colocations lead from `i` back to its own unit, so that no placement order satisfies them.
  [[nodiscard]] bool is_circular(std::size_t i) const {
    const auto unit_of = [this](std::size_t k) { return picture_.resources[k].unit; };
    std::vector<bool> needed(picture_.units.size());
    for (std::size_t round = 0; round < needed.size(); ++round) {
      for (const Requirement& one : requirements_) {
        const std::size_t from = unit_of(one.follower);
        for (const std::size_t leader : one.leaders) {
          if ((from == unit_of(i) || needed[from]) && unit_of(leader) != from) needed[unit_of(leader)] = true;
        }
      }
    }
    return needed[unit_of(i)];
  }

  [[nodiscard]] Assignment choices_of(std::size_t i, bool moves) const {
    Assignment choices{planned_[i]};
    if (planned_[i] && (!moves || has_reason_to_stay(i))) return choices;
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      if (planned_[i] != n && is_allowed(i, n)) choices.emplace_back(n);
    }
    return choices;
  }

  /// Assigns the resources from `i` on. Each requirement is tested as soon as all of its resources are assigned.
  bool completes(std::size_t i) {
    if (i == tried_.size()) return stopped_in(tried_) < stopped_in(planned_);
    const auto holds = [&](const Requirement& one) {
      return std::max(one.follower, one.leaders.back()) != i || one.is_met(tried_);
    };
    return std::ranges::any_of(choices_[i], [&](std::optional<std::size_t> node) {
      tried_[i] = node;
      return std::ranges::all_of(requirements_, holds) && completes(i + 1);
    });
  }

  static std::ptrdiff_t stopped_in(const Assignment& assignment) {
    return std::count(assignment.begin(), assignment.end(), std::nullopt);
  }

  [[nodiscard]] std::string text() const {
    std::string gained;
    std::string moved;
    for (std::size_t i = 0; i < tried_.size(); ++i) {
      if (tried_[i] == planned_[i]) continue;
      std::string& list = planned_[i] ? moved : gained;
      list += formatted("{}{} on {}", list.empty() ? "" : ", ", picture_.resources[i].name(),
                        picture_.nodes[*tried_[i]].name);
    }
    return formatted("could run: {}{}{}", gained, moved.empty() ? "" : "; with ", moved);
  }

  const policy::Assessment& facts_;
  const policy::Picture& picture_;
  const Plan& plan_;
  const Assignment& planned_;
  std::vector<Requirement> requirements_ = requirements_of(picture_);
  std::vector<Assignment> choices_;  ///< the candidate nodes of each resource, the planned one first
  Assignment tried_;
};

/// Whether no resource is left to the administrator or may be running on a node that has not joined.
bool is_all_movable(const policy::Assessment& facts) {
  for (std::size_t i = 0; i < facts.resources.size(); ++i) {
    for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
      const policy::Copy& copy = facts.at(i, n);
      if (copy.is_manual() || (!facts.picture.nodes[n].joined && copy.state->may_run)) return false;
    }
  }
  return true;
}

}  // namespace

std::optional<std::string> find_needless_stop(const policy::Assessment& facts, const Plan& plan) {
  if (facts.picture.input.config.primitives.size() > most_primitives || !is_all_movable(facts)) return std::nullopt;
  const Assignment planned = assignment_of(facts.picture, plan);
  for (std::size_t i = 0; i < planned.size(); ++i) {
    const auto home = facts.picture.resources[i].home;
    const bool is_hopeless = facts.resources[i].nowhere || (home && facts.nodes[*home].obstacle);
    if (!planned[i] && !is_hopeless) return Search{facts, plan, planned}.run();
  }
  return std::nullopt;
}

}  // namespace duet::plancheck

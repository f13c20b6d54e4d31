// SPDX-License-Identifier: Apache-2.0
// See requirements.hpp.
#include "tests/plancheck/requirements.hpp"

#include <algorithm>

#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/without_effect.hpp"

namespace duet::plancheck {

namespace {

/// What one side of a constraint names.
struct Side {
  std::string_view id;
  bool promoted = false;
};

class Collector {
 public:
  explicit Collector(const policy::Picture& picture) : picture_{picture}, config_{picture.input.config} {}

  std::vector<Requirement> run() {
    for (const Group& group : config_.groups) {
      const std::vector<ObjectId> members = chained_members(config_, group);
      for (std::size_t k = 1; k < members.size(); ++k) {
        for (const bool promoted : {false, true}) {
          add(Kind::together, group.id, {members[k], promoted}, {members[k - 1], promoted});
        }
      }
    }
    for (const Clone& clone : config_.clones) add(Kind::together, clone.id, {clone.id, true}, {clone.id, false});
    for (const ColocationConstraint& item : config_.colocations) add_colocation(item);
    for (const OrderConstraint& item : config_.orders) add_order(item);
    return std::move(found_);
  }

 private:
  using Kind = Requirement::Kind;

  void add_colocation(const ColocationConstraint& item) {
    const bool together = item.score.is_infinity();
    if ((!together && !item.score.is_minus_infinity()) || repeats_group(config_, item)) return;
    if (outermost(config_, item.resource) == outermost(config_, item.with)) return;
    const Side follower{item.resource, item.role == ResourceRole::promoted};
    add(together ? Kind::together : Kind::apart, item.id, follower,
        {item.with, item.with_role == ResourceRole::promoted});
    if (together && item.with_role == ResourceRole::unpromoted) add(Kind::apart, item.id, follower, {item.with, true});
  }

  void add_order(const OrderConstraint& item) {
    const auto brings_up = [](OrderAction one) { return one == OrderAction::start || one == OrderAction::promote; };
    if (item.kind != OrderKind::mandatory || is_implied_by_group(config_, item)) return;
    if (!brings_up(item.first_action) || !brings_up(item.then_action)) return;
    const std::size_t begin = found_.size();
    add(Kind::after, item.id, {item.then, item.then_action == OrderAction::promote},
        {item.first, item.first_action == OrderAction::promote});
    for (std::size_t k = begin; k < found_.size(); ++k) {
      Requirement& one = found_[k];
      const policy::Resource& then = picture_.resources[one.follower];
      if (then.home && then.clone->interleave && one.leaders.size() > 1) one.kind = Kind::together;
      one.only_to_start = !item.symmetrical;
    }
  }

  void add(Kind kind, std::string_view source, Side follower, Side leader) {
    std::vector<ObjectId> following = primitives_of(config_, follower.id);
    const Group* group = following.empty() ? nullptr : config_.group_of(following.front());
    if (kind == Kind::after && group != nullptr && is_ordered(*group))
      following.resize(1);  // the other members come after the first
    for (const ObjectId& leading : primitives_of(config_, leader.id)) {
      const std::vector<std::size_t> leaders = indexes(leading, leader.promoted);
      if (leaders.empty()) continue;
      for (const ObjectId& id : following) {
        if (id == leading && follower.promoted == leader.promoted) continue;  // a member and its own group
        for (const std::size_t i : indexes(id, follower.promoted)) found_.push_back({kind, source, i, leaders});
      }
    }
  }

  [[nodiscard]] std::vector<std::size_t> indexes(const ObjectId& primitive, bool promoted) const {
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < picture_.resources.size(); ++i) {
      if (picture_.resources[i].is_role == promoted && picture_.resources[i].id() == primitive) all.push_back(i);
    }
    return all;
  }

  const policy::Picture& picture_;
  const ClusterConfig& config_;
  std::vector<Requirement> found_;
};

}  // namespace

bool Requirement::is_met(const Assignment& assignment) const {
  if (!assignment[follower]) return true;
  const bool has_leader = std::ranges::any_of(leaders, [&](std::size_t i) {
    return kind == Kind::after ? assignment[i].has_value() : assignment[i] == assignment[follower];
  });
  return has_leader != (kind == Kind::apart);
}

std::vector<Requirement> requirements_of(const policy::Picture& picture) {
  return Collector{picture}.run();
}

const PlacementDecision& decision_of(const policy::Resource& resource, const Plan& plan) {
  return (resource.is_role ? plan.promotion : plan.placement).at(resource.id());
}

Assignment assignment_of(const policy::Picture& picture, const Plan& plan) {
  Assignment assignment(picture.resources.size());
  for (std::size_t i = 0; i < assignment.size(); ++i) {
    const policy::Resource& resource = picture.resources[i];
    const PlacementDecision& decision = decision_of(resource, plan);
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      if (resource.may_be_on(n) && decision.includes(picture.nodes[n].id)) assignment[i] = n;
    }
  }
  return assignment;
}

}  // namespace duet::plancheck

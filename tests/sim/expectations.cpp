// SPDX-License-Identifier: Apache-2.0
// Which resources a configuration lets one expect to run. Deliberately simple and slow: where it is not sure (finite
// colocations that may pull apart, negative ones with one node left), it says "open" and nothing is demanded.
#include <algorithm>
#include <map>

#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "tests/sim/requests.hpp"

namespace duet::sim {

namespace {

using Kind = Expected::Kind;

bool is_stopped(const Attributes& meta) {
  const auto role = meta.find("target-role");
  return role != meta.end() && (role->second == "Stopped" || role->second == "stopped");
}

bool is_on(const Attributes& attributes, const std::string& name) {
  const auto found = attributes.find(name);
  return found != attributes.end() && (found->second == "on" || found->second == "true");
}

/// Everything is computed over primitives; constraints on a group apply to its members.
class Expecter {
 public:
  Expecter(const ClusterConfig& config, const std::set<NodeId>& up) : config_{config} {
    for (const Node& node : config.nodes) {
      if (up.contains(node.id) && !is_on(node.attributes, "standby")) usable_.insert(node.id);
    }
    for (const Primitive& each : config.primitives) allowed_[each.id] = allowed(each);
    for (const Primitive& each : config.primitives) {
      const auto clone = clone_options(config, each.id);
      if (!clone || clone->max == 1) single_.insert(each.id);
      // Doubles that stonith-enabled=false permits may stay.
      const auto rule = each.meta.find("multiple-active");
      const bool doubles_stay = rule != each.meta.end() && (rule->second == "block" || rule->second == "stop_only");
      const bool no_fencing = config.properties.contains("stonith-enabled");
      if (doubles_stay && no_fencing) open_.insert(each.id);
      if (doubles_stay && no_fencing && rule->second == "block") hold(each.id);
    }
    if (is_on(config.properties, "stop-all-resources")) {
      for (const Primitive& each : config.primitives) stopped_.insert(each.id);
    }
    for (const Clone& clone : config.clones) {
      for (const ObjectId& id : primitives_of(config, clone.child)) {
        if (needing_promotion_of(id).contains(id)) open_.insert(id);
      }
    }
    // First what is stopped, with everything that depends on it; it pulls nothing to a node.
    const auto allowed_alone = allowed_;
    const auto open_alone = open_;
    for (std::size_t round = 0; round <= config.primitives.size(); ++round) spread();
    allowed_ = allowed_alone;
    open_ = open_alone;
    for (std::size_t round = 0; round <= config.primitives.size(); ++round) spread();
  }

  [[nodiscard]] std::vector<Expected> result() const {
    std::vector<Expected> all;
    for (const Primitive& each : config_.primitives) {
      Expected expected{Kind::running, each.id, allowed_.at(each.id)};
      if (!single_.contains(each.id)) expected.instances = expected.nodes.size();
      if (stopped_.contains(each.id)) {
        expected.kind = Kind::stopped;
      } else if (open_.contains(each.id) || expected.nodes.empty()) {
        expected.kind = Kind::open;
      }
      all.push_back(std::move(expected));
    }
    return all;
  }

 private:
  std::set<NodeId> allowed(const Primitive& each) {
    std::set<NodeId> nodes = usable_;
    const Group* group = config_.group_of(each.id);
    const Clone* clone = config_.clone_around(each.id);
    const bool opt_in =
        config_.properties.contains("symmetric-cluster") && !is_on(config_.properties, "symmetric-cluster");
    std::set<NodeId> named;
    for (const LocationConstraint& location : config_.locations) {
      const bool mine = location.resource == each.id || (group != nullptr && location.resource == group->id) ||
                        (clone != nullptr && location.resource == clone->id);
      if (mine) named.insert(location.node);
      if (mine && location.score < Score{0}) {
        if (location.score.is_minus_infinity()) {
          nodes.erase(location.node);
        } else {
          open_.insert(each.id);  // a negative sum excludes a node; sums are the policy's affair
        }
      }
    }
    if (opt_in) std::erase_if(nodes, [&](NodeId node) { return !named.contains(node); });
    if (is_stopped(each.meta) || (group != nullptr && is_stopped(group->meta))) stopped_.insert(each.id);
    return nodes;
  }

  /// It may be blocked on both nodes: then nothing that stops after it can be stopped, and its double stays, too.
  void hold(const ObjectId& id) {
    if (!held_.insert(id).second) return;
    open_.insert(id);
    if (const Group* group = config_.group_of(id)) {
      for (auto before = group->members.begin(); *before != id; ++before) hold(*before);
    }
    for (const OrderConstraint& each : config_.orders) {
      const std::vector<ObjectId> later = primitives_of(config_, each.then);
      const bool mine = std::find(later.begin(), later.end(), id) != later.end();
      if (!mine || each.kind != OrderKind::mandatory || !each.symmetrical) continue;
      for (const ObjectId& first : primitives_of(config_, each.first)) hold(first);
    }
  }

  /// `dependent` runs only where and when `base` does.
  void together(const ObjectId& base, const ObjectId& dependent) {
    if (stopped_.contains(base)) stopped_.insert(dependent);
    if (single_.contains(base)) single_.insert(dependent);
    if (open_.contains(base) || open_.contains(dependent)) {
      open_.insert(base);
      open_.insert(dependent);
    }
    std::set<NodeId> common;
    std::set_intersection(allowed_[base].begin(), allowed_[base].end(), allowed_[dependent].begin(),
                          allowed_[dependent].end(), std::inserter(common, common.begin()));
    if (common.empty()) open_.insert({base, dependent});  // which of them gives way is the policy's affair
    // A clone runs on every node that allows it, wherever its dependent is.
    if (!stopped_.contains(dependent) && config_.clone_around(base) == nullptr) allowed_[base] = common;
    allowed_[dependent] = common;
  }

  /// The clone runs only beside another resource, and its promoted role is wanted on the other node. No agent gives a
  /// score where no instance runs, so nothing says that a promotion would be possible there.
  [[nodiscard]] bool needs_unknown_score(const ColocationConstraint& each, const ObjectId& with,
                                         const ObjectId& resource) const {
    const auto confines = [&](const ColocationConstraint& other) {
      return other.resource == each.with && other.score.is_infinity();
    };
    return each.with_role == ResourceRole::promoted && std::ranges::any_of(config_.colocations, confines) &&
           !std::ranges::includes(allowed_.at(resource), allowed_.at(with));
  }

  /// What cannot start until `id` is promoted. If that includes `id`, its agent never runs to give a score.
  [[nodiscard]] std::set<ObjectId> needing_promotion_of(const ObjectId& id) const {
    std::set<ObjectId> found;
    const auto follow = [&](const ObjectId& base, const ObjectId& dependent, bool promoted) {
      for (const ObjectId& each : primitives_of(config_, base)) {
        if (!found.contains(each) && !(promoted && each == id)) continue;
        for (const ObjectId& next : primitives_of(config_, dependent)) found.insert(next);
      }
    };
    for (std::size_t round = 0; round <= config_.primitives.size(); ++round) {
      for (const Group& group : config_.groups) {
        for (std::size_t i = 1; i < group.members.size(); ++i) follow(group.members[i - 1], group.members[i], false);
      }
      for (const ColocationConstraint& each : config_.colocations) {
        if (!each.score.is_infinity() || each.role != ResourceRole::started) continue;
        follow(each.with, each.resource, each.with_role == ResourceRole::promoted);
      }
      for (const OrderConstraint& each : config_.orders) {
        if (each.kind != OrderKind::mandatory || each.then_action != OrderAction::start) continue;
        if (each.first_action == OrderAction::stop || each.first_action == OrderAction::demote) continue;
        follow(each.first, each.then, each.first_action == OrderAction::promote);
      }
    }
    return found;
  }

  void spread() {
    for (const Group& group : config_.groups) {
      for (std::size_t i = 1; i < group.members.size(); ++i) together(group.members[i - 1], group.members[i]);
    }
    for (const ColocationConstraint& each : config_.colocations) {
      for (const ObjectId& with : primitives_of(config_, each.with)) {
        for (const ObjectId& resource : primitives_of(config_, each.resource)) {
          // Between members of one group the order of the group alone says who needs whom.
          const Group* group = config_.group_of(with);
          if (each.score.is_infinity() && group != nullptr && group == config_.group_of(resource)) continue;
          if (each.score.is_infinity() && !needs_unknown_score(each, with, resource)) {
            together(with, resource);
            if (each.with_role == ResourceRole::promoted) single_.insert(resource);
          } else {
            open_.insert({with, resource});
          }
        }
      }
    }
    for (const OrderConstraint& each : config_.orders) {
      if (each.kind != OrderKind::mandatory) continue;  // they keep nothing from running
      for (const ObjectId& first : primitives_of(config_, each.first)) {
        for (const ObjectId& then : primitives_of(config_, each.then)) {
          // One that is not symmetrical stops nothing: what ran before may still run.
          if (stopped_.contains(first)) (each.symmetrical ? stopped_ : open_).insert(then);
          if (open_.contains(first) || allowed_[first].empty()) open_.insert(then);
        }
      }
    }
  }

  const ClusterConfig& config_;
  std::set<NodeId> usable_;
  std::map<ObjectId, std::set<NodeId>> allowed_;
  std::set<ObjectId> stopped_;
  std::set<ObjectId> open_;
  std::set<ObjectId> held_;
  std::set<ObjectId> single_;  ///< on one node only; the others run on each node that allows them
};

}  // namespace

std::vector<Expected> expectations(const ClusterConfig& config, const std::set<NodeId>& up) {
  return Expecter{config, up}.result();
}

}  // namespace duet::sim

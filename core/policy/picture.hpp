// SPDX-License-Identifier: Apache-2.0
// Configuration and state side by side, indexed once for each decision: what the other parts of the policy read. Only
// core/policy and its tests include this.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/clone.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/plan.hpp"

namespace duet::policy {

struct NodeInfo {
  NodeId id;
  std::string name;
  NodeOptions options;
  const NodeState* state = nullptr;  ///< never null
  bool joined = false;
  bool live = false;         ///< joined, or present with its report: what it runs is known
  bool maintenance = false;  ///< of the node or the cluster
  NodeHealth health;
};

/// Resources that are placed together, from the front.
using Chain = std::vector<std::size_t>;

/// One side of an order between two resources: groups are resolved to members, and clones to instances and roles.
/// Its actions are start and stop only.
struct OrderEdge {
  std::size_t first = 0;
  std::size_t then = 0;
  OrderKind kind = OrderKind::mandatory;
  OrderAction first_action = OrderAction::start;
  OrderAction then_action = OrderAction::start;
  bool symmetrical = true;
  bool group = false;    ///< neighbours in a group: on the same node
  bool inverse = false;  ///< the other direction of a symmetrical order that names a stop
  /// `first` is the instance for this node, and the order holds only while `then` is there.
  std::optional<std::size_t> on = {};
  /// The other instance. It satisfies the order if `first` runs nowhere.
  std::optional<std::size_t> substitute = {};

  /// An edge to the instance for one node does not bind a resource whose node is not known.
  [[nodiscard]] bool binds(std::optional<std::size_t> node) const { return !on || on == node; }
  [[nodiscard]] bool between_starts() const {
    return first_action == OrderAction::start && then_action == OrderAction::start;
  }
  /// While `first` is down `then` cannot be started.
  [[nodiscard]] bool holds_back() const { return kind == OrderKind::mandatory && between_starts(); }
  /// And when `first` goes down `then` must go before it.
  [[nodiscard]] bool pulls_down() const { return holds_back() && symmetrical; }
};

struct ColocationEdge {
  std::size_t resource = 0;
  std::size_t with = 0;
  Score score;
  const ColocationConstraint* source = nullptr;  ///< null: the promoted role is with its own instance
  std::vector<std::size_t> front;                ///< if it must be with a group: the members before `with`
  std::optional<std::size_t> on = {};  ///< `with` is the instance for this node, and the edge concerns no other

  [[nodiscard]] bool binds(std::optional<std::size_t> node) const { return !on || on == node; }
};

struct PlaceInGroup {
  bool leads = true;  ///< it is the first member of its group, or in none
  /// Those of its group, if it is not the first member. They bind it where it does not simply go with that one.
  std::vector<std::size_t> colocations;
  /// In a group without order: the member before it in chained_members(). It must be with that one, but does not wait
  /// for it.
  std::optional<std::size_t> beside;
};

/// What is placed: a primitive, or an instance or the promoted role of a cloned one (instances.hpp).
struct Resource {
  const Primitive* primitive = nullptr;
  const Group* group = nullptr;
  std::size_t unit = 0;
  PlaceInGroup member;
  ResourceOptions options;
  const ResourceState* state = nullptr;              ///< never null
  std::vector<const ResourceOnNode*> on;             ///< per node, never null
  std::vector<const LocationConstraint*> locations;  ///< its own, its group's and its clone's
  std::vector<std::size_t> colocations;              ///< edges in which it follows
  std::vector<std::size_t> followers;                ///< edges in which others follow it
  std::vector<std::size_t> before;                   ///< order edges in which it is `then`
  std::vector<std::size_t> after;                    ///< order edges in which it is `first`
  std::vector<std::size_t> apart;  ///< resources with which it must not share a node, whichever of them follows
  bool unmanaged = false;          ///< everywhere: is-managed, maintenance of resource or cluster
  std::optional<CloneOptions> clone;
  const ResourceState* actual = nullptr;  ///< of the primitive, where `state` is a view; never null
  std::optional<std::size_t> home;        ///< its only node; empty if it may run on either, one at a time
  bool is_role = false;                   ///< the promoted role
  std::vector<std::size_t> instances;     ///< of the role: those that can have it
  std::string role_name;                  ///< of the role: "the promoted db"

  [[nodiscard]] const ObjectId& id() const { return primitive->id; }
  /// For sentences about another resource.
  [[nodiscard]] const std::string& name() const { return is_role ? role_name : id(); }
  /// For sentences about an earlier member of its group.
  [[nodiscard]] const char* follows() const { return member.beside ? "is listed after" : "starts after"; }
  /// That of a group counts once, with its first member.
  [[nodiscard]] bool counts_weight_of(const Tracker& tracker) const {
    return tracker.owner == id() || (group != nullptr && tracker.owner == group->id && member.leads);
  }
  [[nodiscard]] bool may_be_on(std::size_t node) const { return !home || *home == node; }
};

/// What is placed together: a group, or a primitive of no group.
struct Unit {
  const Group* group = nullptr;
  std::vector<std::size_t> members;
  std::vector<Tracker> trackers = {};  ///< of the group and of all members
};

class Picture {
 public:
  explicit Picture(const PolicyInput& input);

  const PolicyInput input;  ///< a copy: its configuration and state must outlive the picture, it need not
  ClusterOptions options;
  std::vector<NodeInfo> nodes;
  std::vector<Resource> resources;  ///< in configuration order; of a clone first the instances, then the role
  std::vector<Unit> units;
  std::vector<OrderEdge> orders;
  std::vector<ColocationEdge> colocations;
  std::vector<std::size_t> start_order;  ///< resources so that `first` comes before `then`
  std::optional<Why> fencing_missing;    ///< S18: why nothing may be started
  std::set<ObjectId> stateless;          ///< the exceptions from that; empty if no fencing is missing

  [[nodiscard]] std::optional<std::size_t> node_index(NodeId id) const;
  /// For a resource with a home: the instance or role of the same primitive whose home is `node`.
  [[nodiscard]] std::size_t sibling(std::size_t i, std::size_t node) const { return i - *resources[i].home + node; }
  /// Without quorum, and the policy for that is not to go on: no start, no voluntary move.
  [[nodiscard]] bool held_by_quorum() const;

 private:
  void add_nodes();
  void resolve_rules();
  void add_resources();
  void add_instances(const Resource& whole);
  void add_resource(Resource resource);
  void add_units();
  /// False if the orders form a cycle. Validation refuses one of starts alone.
  bool sort_by_orders(bool with_stops);
  // links.cpp
  void add_orders();
  void add_clone_orders(const Clone& clone);
  void add_order(const std::vector<Chain>& firsts, const std::vector<Chain>& thens, OrderEdge edge);
  void link_chains(const Chain& firsts, const Chain& thens, OrderEdge edge);
  void add_colocations();
  void add_colocation(const Chain& followers, const Chain& leaders, Score score, const ColocationConstraint* source);
  /// One for a primitive or group; of a clone, one for each instance or, with `promoted`, for each promoted role.
  [[nodiscard]] std::vector<Chain> chains(std::string_view id, bool promoted) const;

  std::deque<ResourceState> views_;
  std::deque<LocationConstraint> from_rules_;                  ///< one for each rule and each node on which it holds
  std::map<std::string_view, std::size_t> index_;              ///< the first resource of each primitive
  std::map<std::string_view, std::vector<ObjectId>> members_;  ///< of each group
};

}  // namespace duet::policy

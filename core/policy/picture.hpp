// SPDX-License-Identifier: Apache-2.0
// Configuration and state side by side, indexed once for each decision: what the other parts of the policy read. Only
// core/policy includes this.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
};

/// One side of an order between two primitives: groups are resolved to members.
struct OrderEdge {
  std::size_t first = 0;
  std::size_t then = 0;
  OrderKind kind = OrderKind::mandatory;
  OrderAction first_action = OrderAction::start;
  OrderAction then_action = OrderAction::start;
  bool symmetrical = true;
  bool group = false;    ///< neighbours in a group: on the same node
  bool inverse = false;  ///< the other direction of a symmetrical order that names a stop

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
  const ColocationConstraint* source = nullptr;
  std::vector<std::size_t> front;  ///< if it must be with a group: the members before `with`
};

struct Resource {
  const Primitive* primitive = nullptr;
  const Group* group = nullptr;
  std::size_t unit = 0;
  ResourceOptions options;
  const ResourceState* state = nullptr;              ///< never null
  std::vector<const ResourceOnNode*> on;             ///< per node, never null
  std::vector<const LocationConstraint*> locations;  ///< its own and its group's
  std::vector<std::size_t> colocations;              ///< edges in which it follows
  /// Those of its group, if it is not the first member. They bind it where it does not simply go with that one.
  std::vector<std::size_t> group_colocations;
  std::vector<std::size_t> followers;  ///< edges in which others follow it
  std::vector<std::size_t> before;     ///< order edges in which it is `then`
  std::vector<std::size_t> after;      ///< order edges in which it is `first`
  std::vector<std::size_t> apart;      ///< resources with which it must not share a node, whichever of them follows
  bool unmanaged = false;              ///< everywhere: is-managed, maintenance of resource or cluster
  [[nodiscard]] const ObjectId& id() const { return primitive->id; }
};

/// What is placed together: a group, or a primitive of no group.
struct Unit {
  const Group* group = nullptr;
  std::vector<std::size_t> members;
};

class Picture {
 public:
  explicit Picture(const PolicyInput& input);

  const PolicyInput input;  ///< a copy: its configuration and state must outlive the picture, it need not
  ClusterOptions options;
  std::vector<NodeInfo> nodes;
  std::vector<Resource> resources;  ///< in configuration order
  std::vector<Unit> units;
  std::vector<OrderEdge> orders;
  std::vector<ColocationEdge> colocations;
  std::vector<std::size_t> start_order;  ///< resources so that `first` comes before `then`
  std::optional<Why> fencing_missing;    ///< S18: why nothing may be started

  [[nodiscard]] std::optional<std::size_t> node_index(NodeId id) const;
  /// Without quorum, and the policy for that is not to go on: no start, no voluntary move.
  [[nodiscard]] bool held_by_quorum() const;

 private:
  void add_nodes();
  void add_resources();
  void add_units();
  void add_orders();
  void add_order(std::string_view first_id, std::string_view then_id, OrderEdge edge);
  void add_colocations();
  void sort_by_orders();
  [[nodiscard]] std::vector<std::size_t> members(std::string_view id) const;

  std::map<std::string_view, std::size_t> index_;
  std::map<std::string_view, const Group*> groups_;
};

}  // namespace duet::policy

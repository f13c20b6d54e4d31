// SPDX-License-Identifier: Apache-2.0
// What the policy decides: where each resource should be, which operations that needs, which may begin now, and why.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/model/reason.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// Code may test `reason`; `text` is a sentence for people.
struct Why {
  Reason reason{};
  std::string text;
  friend bool operator==(const Why&, const Why&) = default;
};

/// Whether a resource may be on a node. Not allowed: `why` names every obstacle and how to end it.
struct NodeVerdict {
  bool allowed = false;
  Score score;
  std::vector<Why> why;
  std::vector<std::string> fix;  ///< commands that would end the obstacles
};

struct PlacementDecision {
  std::optional<NodeId> node;  ///< nullopt: should run nowhere
  Why why;                     ///< the deciding rule
  std::map<NodeId, NodeVerdict> verdicts;
  /// Of a clone with an instance for each node: why it should run there or not. `node` is then the first of `nodes`.
  std::map<NodeId, Why> instances = {};
  NodeList nodes = {};  ///< only with `instances`
  /// Of the first one of the resources that wait together for a fail-back: how long they wait.
  Duration failback_delay{0};

  [[nodiscard]] bool includes(NodeId id) const { return node == id || std::ranges::contains(nodes, id); }
};

/// One step towards the placement. `ready` = may begin now; otherwise `waits_for` says for what.
struct PlannedOp {
  ObjectId resource;
  NodeId node;
  Action action = Action::start;
  bool ready = false;
  Why why;
  std::vector<Why> waits_for;
  std::optional<RoleStep> step = {};  ///< of a ready operation of a clone with notifications
};

/// A fencing that the scheduler demands for a failed stop, on-fail=fence or a request of the lock manager DLM.
struct FenceDemand {
  NodeId target;
  BootId boot;
  CauseKind cause{};
  ObjectId resource;
  Sentence why;
};

struct Plan {
  std::map<ObjectId, PlacementDecision> placement;  ///< primitives
  std::vector<PlannedOp> operations;                ///< in a stable order
  std::vector<FenceDemand> fences;
  std::map<ObjectId, Why> blocked;                       ///< shown as (blocked)
  std::map<ObjectId, PlacementDecision> promotion = {};  ///< the promoted role of the promotable primitives
  std::vector<RoleChangeEnd> ended_changes = {};
};

/// What the policy must know besides configuration and shared state; the same on both nodes at decision time.
struct PolicyInput {
  const ClusterConfig& config;
  const ClusterState& state;
  bool quorate = false;             ///< of the deciding node's partition
  std::string unsafe;               ///< not empty: why the deciding node starts nothing (ClusterView::unsafe)
  bool plans_notifications = true;  ///< a forecast omits them
};

}  // namespace duet

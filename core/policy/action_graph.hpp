// SPDX-License-Identifier: Apache-2.0
// Stage 4 of a decision: the operations as vertices, and what each waits for as edges. An operation is ready when no
// edge holds it. Nothing is remembered from the plan before: what is in progress is in the state.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/policy/recovery.hpp"

namespace duet::policy {

/// An action of a resource.
struct Step {
  std::size_t resource = 0;
  Action action = Action::probe;
  friend bool operator==(const Step&, const Step&) = default;
};

/// Where an edge comes from. Each kind is added by one function of edges.cpp.
enum class EdgeKind : std::uint8_t {
  gate,  ///< the state of the cluster, the node or the resource itself
  pending_maintenance,
  order,      ///< of a group or a constraint, in its own direction
  dependant,  ///< a symmetrical order, reversed
  colocation,
  all_copies,  ///< copies that are active twice stop together
  serialize,
  phase,      ///< of a clone; added by phases.cpp
  migration,  ///< added by migrations.cpp
};

struct Edge {
  EdgeKind kind{};
  std::optional<Step> after;  ///< the step that must end first; empty for other waits, such as for a join
  Why why;
  std::optional<std::size_t> on = {};  ///< the node of `after`; empty: every node that has that step
};

struct Vertex {
  Step step;
  std::size_t node = 0;
  Why why;
  /// Another operation of the resource is in progress there (S9). The vertex is not part of the plan.
  bool deferred = false;
  std::vector<Edge> edges = {};
  bool held_up = false;                    ///< ActionProgress::held_up
  std::optional<RoleStep> role_step = {};  ///< set for a clone with notifications when this step is due
};

/// Probes in configuration order, then stops (what starts last stops first), then starts and reloads.
using ActionGraph = std::vector<Vertex>;

[[nodiscard]] ActionGraph build_graph(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs);
[[nodiscard]] std::vector<PlannedOp> operations_of(const Picture& picture, ActionGraph graph);

}  // namespace duet::policy

// SPDX-License-Identifier: Apache-2.0
// The one forecast of a command. Previews, `simulate`, the guard, the notes and --wait all read its result. Pure.
#pragma once

#include <map>

#include "cli/forecast/proposal.hpp"
#include "cli/words/objection.hpp"
#include "core/message/ipc.hpp"
#include "core/policy/forecast.hpp"

namespace duet::cli {

/// Why a resource could not serve on a node.
struct Obstacle {
  Check check;
  std::string text;  ///< a sentence that names both
};
using Obstacles = std::map<ResourceAt, Obstacle>;

struct Step {
  ObjectId resource;
  NodeId node;
  Action action;  ///< a migration is one step, migrate_from
  std::string why;
  std::optional<Obstacle> fails = {};

  [[nodiscard]] bool starts() const { return local_effect(action) == Action::start || action == Action::reload; }
  /// An agent that cannot reload a change is restarted for it.
  [[nodiscard]] bool interrupts() const { return action != Action::start && action != Action::promote; }
};

struct Outlook {
  ClusterView end = {};          ///< with the changed configuration, once nothing more can be done
  Plan rest = {};                ///< of `end`: its reasons, and what still waits
  std::vector<Step> steps = {};  ///< in their order, without probes
  std::vector<FenceDemand> fences = {};
  bool settled = true;  ///< false: the forecast was cut short
  Objections objections = {};
  std::vector<std::string> delays = {};  ///< why the change cannot take effect yet
  bool is_repair = false;                ///< it starts something that is down, and interrupts nothing that serves
  std::vector<ObjectId> to_serve = {};   ///< the primitives that should be up afterwards
};

/// Every operation succeeds, except a start that meets one of `obstacles` or a fault that its node has reported.
/// Edits that duetd will refuse count as none. `found` is what examinations of the machines hold against the command.
[[nodiscard]] Outlook foresee(const ClusterView& now, const Proposal& proposal, Obstacles obstacles = {},
                              Objections found = {});

/// The members of the cluster on which the primitive runs.
[[nodiscard]] std::vector<NodeId> serving_nodes(const ClusterView& view, const ObjectId& id);
/// Whether the configuration lacks the primitive, or says that it is to be stopped.
[[nodiscard]] bool is_meant_to_stop(const ClusterConfig& config, const ObjectId& id);
/// Whether both configurations have the primitive, with the same agent and parameters.
[[nodiscard]] bool is_same_resource(const ClusterConfig& one, const ClusterConfig& other, const ObjectId& id);

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// What a command would do to the cluster, and what it means by that.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/message/admin.hpp"
#include "core/model/state/state.hpp"

namespace duet::cli {

/// What the command names: --wait waits for that, and --safe lets only that stop or move.
struct Goal {
  std::vector<ObjectId> ids = {};      ///< primitives; empty: until nothing is to be done any more
  bool say_where = false;              ///< "resource 'VIP' is running on node 'server1'" when done
  std::string named = {};              ///< the id that the administrator typed, for that sentence
  std::optional<NodeId> target = {};   ///< they must run there
  std::vector<NodeId> leave = {};      ///< they must be stopped there
  bool stopped = false;                ///< they must be stopped everywhere
  bool promoted = false;               ///< `target` and `leave` are about the promoted role
  std::set<ObjectId> companions = {};  ///< their operations are awaited too
};

/// Which services a command asks to stop. What depends on those may stop too.
enum class Asks : std::uint8_t {
  nothing,     ///< a rollback: its number does not say what it stops
  by_name,     ///< those that it disables or deletes, and those whose only node it takes away
  for_device,  ///< the same, and a question is enough before it takes away a node's last fence device
  everything,  ///< all that its configuration does not let run, as with --all; but no start may fail
  at_any_cost  ///< a fencing or an emergency change: an outage is only a doubt
};

struct Proposal {
  std::vector<ConfigEdit> edits = {};
  std::optional<ClusterConfig> then = {};  ///< is committed once the cluster is at rest after `edits`
  std::vector<MoveResource> moves = {};
  std::vector<NodeId> leaving = {};
  std::vector<NodeId> lost = {};              ///< unmanaged resources outlast a leave of their node, but not its loss
  std::optional<ClusterState> supposed = {};  ///< of `simulate`: the state in which `then` begins
  std::set<NodeId> not_fenced = {};           ///< these nodes stay as they are, whoever demands their fencing
  Asks asks = Asks::by_name;
  Goal goal = {};
};

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// What a change would lead to if every operation succeeded: which services it stops, and what it has to wait for. Pure.
#pragma once

#include <set>
#include <utility>

#include "cli/change/change.hpp"

namespace duet::cli {

using ResourceAt = std::pair<ObjectId, NodeId>;

struct Prospect {
  ClusterView end;                   ///< with the changed configuration, once nothing more can be done
  std::set<ResourceAt> starts = {};  ///< includes reloads
  std::set<ObjectId> stops = {};     ///< of the resources that run now
  bool settled = true;               ///< false: the forecast was cut short, and `end` proves nothing
};

/// Absent for edits that duetd will refuse, and for actions other than a move.
[[nodiscard]] std::optional<Prospect> prospect_of(const ClusterView& view, const Change& change);

/// The members of the cluster on which the primitive runs.
[[nodiscard]] std::vector<NodeId> serving_nodes(const ClusterView& view, const ObjectId& id);
/// Whether the configuration lacks the primitive, or says that it is to be stopped.
[[nodiscard]] bool is_meant_to_stop(const ClusterConfig& config, const ObjectId& id);

/// A sentence for each running service that only this change would leave stopped, although it is meant to run.
[[nodiscard]] std::vector<std::string> lost_services(const ClusterView& view, const Prospect& prospect);

/// A sentence for each reason why the change cannot take effect yet.
[[nodiscard]] std::vector<std::string> delays_of(const ClusterView& view, const Change& change);

}  // namespace duet::cli

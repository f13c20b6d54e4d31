// SPDX-License-Identifier: Apache-2.0
// Snapshot: one view of the cluster with all that the page, the metrics and the JSON derive from it. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/health/status_model.hpp"
#include "status/incidents.hpp"

namespace duet::web {

/// One of corosync's links between this node and the other one.
struct Link {
  unsigned number = 0;
  std::string own_address;
  std::string peer_address;
  bool up = false;
};

/// Refers to the view and the events, which must outlive it.
struct Snapshot {
  /// `corosync_conf`: the text of the file, for the links that are up; duetd reports only those that are down.
  Snapshot(const ClusterView& cluster, const std::vector<ClusterEvent>& history, std::string_view corosync_conf);

  const ClusterView& view;
  const std::vector<ClusterEvent>& events;
  Plan plan;
  StatusModel model;
  std::vector<cli::Incident> incidents;  ///< newest first
  std::vector<Link> links;               ///< sorted by link number
  bool quorum_device = false;
};

[[nodiscard]] bool in_corosync(const ClusterView& view, NodeId node);

}  // namespace duet::web

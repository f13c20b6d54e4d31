// SPDX-License-Identifier: Apache-2.0
// The evidence behind "Health: OK". A service is serving if it runs and its check has passed since its start. It is
// covered if the other node is ready for it, and would run it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/health/status_model.hpp"

namespace duet {

/// Whether clients of the resource `id` reach `other` on its node: it is that resource, or a clone that it follows.
[[nodiscard]] bool serves_through(const ClusterConfig& config, const ObjectId& id, const ObjectId& other);

/// Reports services that run without answering, and services that the cluster does not manage.
[[nodiscard]] std::vector<Finding> unserved_reasons(const ClusterView& view, const StatusModel& model);
/// Reports the running servers that accept none of their waiting clients, except in maintenance.
[[nodiscard]] std::vector<Finding> hung_servers(const ClusterView& view);
/// Reports the faults that the members' readiness checks have found, and probes that have no result yet.
[[nodiscard]] std::vector<Finding> unready_reasons(const ClusterView& view);
/// Reports services that would stop if one node failed although no node bans them, as two anti-colocated ones would, or
/// two that need one port.
[[nodiscard]] std::vector<Finding> uncovered_reasons(const ClusterView& view);

struct ServiceRisk {
  ObjectId service;    ///< a clone, a group or a single resource
  bool stops = false;  ///< false: the service moves to a node that is not ready for it
  std::string text;
  std::string fix = {};  ///< empty: no remedy is known
};
/// For each running service, the reasons why it might not serve under `config` and `plan`. A service that
/// the configuration disables has no risk.
[[nodiscard]] std::vector<ServiceRisk> service_risks(const ClusterView& view, const ClusterConfig& config,
                                                     const Plan& plan);

/// "retry on server1 in 12s", if a failed start of the resource or of one that it is tied to will be tried again.
[[nodiscard]] std::string next_retry(const ClusterView& view, const ObjectId& id);

/// The commands after which the cluster may start and stop the resource `id` again; empty if it may already.
[[nodiscard]] std::string command_to_manage(const ClusterView& view, const ObjectId& id);

/// Resources whose placement cannot be predicted, because it depends on an attribute that an agent writes later.
[[nodiscard]] std::set<ObjectId> unforeseeable(const ClusterConfig& config, const Plan& plan);

/// The node that runs fewer resources; in a tie, the other node than the one that has answered.
[[nodiscard]] NodeId less_busy_node(const ClusterView& view);

}  // namespace duet

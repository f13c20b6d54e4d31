// SPDX-License-Identifier: Apache-2.0
// The evidence behind "Health: OK". A service is serving if it runs and its check has passed since its start. It is
// covered if the other node is ready for it, and would run it.
#pragma once

#include <string>
#include <vector>

#include "status/status_model.hpp"

namespace duet::cli {

/// Services that run without answering, and those that are not in the cluster's hands.
[[nodiscard]] std::vector<HealthReason> unserved_reasons(const ClusterView& view, const StatusModel& model);
/// What the members have found when they examined their readiness, and probes that have no answer yet.
[[nodiscard]] std::vector<HealthReason> unready_reasons(const ClusterView& view);
/// Services that would stop if one node failed, although no node is closed to them: two that exclude each other.
[[nodiscard]] std::vector<HealthReason> uncovered_reasons(const ClusterView& view);

struct ServiceRisk {
  ObjectId service;    ///< a clone, a group or a single resource
  bool stops = false;  ///< false: it goes to a node that is not ready for it
  std::string text;
};
/// For each service that runs now, what speaks against its serving with that configuration and plan. A service that
/// the configuration disables has no risk.
[[nodiscard]] std::vector<ServiceRisk> service_risks(const ClusterView& view, const ClusterConfig& config,
                                                     const Plan& plan);

}  // namespace duet::cli

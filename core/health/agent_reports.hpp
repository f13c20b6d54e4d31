// SPDX-License-Identifier: Apache-2.0
// Turns agents' reports, and their refused calls, into reasons for the cluster's health.
#pragma once

#include <vector>

#include "core/health/status_model.hpp"

namespace duet {

/// Refused calls, red nodes, and a full table of attributes.
[[nodiscard]] std::vector<Finding> agent_reports(const ClusterView& view);

/// The ban comes from a rule on an attribute that ocf:pacemaker:attribute sets wherever it runs, so it moves with
/// that resource, like a colocation.
[[nodiscard]] bool follows_marker(const ClusterConfig& config, const Why& ban);

}  // namespace duet

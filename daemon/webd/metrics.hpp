// SPDX-License-Identifier: Apache-2.0
// The metrics in Prometheus's text format: those of ha_cluster_exporter, and Duet's own (duet-metrics(7)).
#pragma once

#include <string>

#include "daemon/webd/counters.hpp"
#include "daemon/webd/snapshot.hpp"

namespace duet::web {

/// `snapshot`: null while duetd does not answer. The metrics then report the cluster's state only as unknown.
[[nodiscard]] std::string metrics_text(const Snapshot* snapshot, const Counts& counts);

}  // namespace duet::web

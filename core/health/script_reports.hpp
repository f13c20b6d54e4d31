// SPDX-License-Identifier: Apache-2.0
// What the health says of trackers and notify scripts.
#pragma once

#include <vector>

#include "core/message/ipc.hpp"
#include "core/model/reports/finding.hpp"

namespace duet {

[[nodiscard]] std::vector<Finding> script_reports(const ClusterView& view);

}  // namespace duet

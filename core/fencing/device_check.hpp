// SPDX-License-Identifier: Apache-2.0
// The checks of a fence device that is about to be configured. They are not part of validate(), so that a stored
// configuration stays valid.
#pragma once

#include <vector>

#include "core/fencing/agent.hpp"
#include "core/model/config/config.hpp"
#include "core/model/options/options.hpp"

namespace duet {

/// Errors and warnings about `device`, which need not be in `config`. `agent` is null if its metadata is not known.
[[nodiscard]] std::vector<Finding> check_fence_device(const ClusterConfig& config, FenceDevice device,
                                                      const FenceAgent* agent);

}  // namespace duet

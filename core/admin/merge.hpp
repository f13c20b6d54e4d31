// SPDX-License-Identifier: Apache-2.0
// Merges two configurations that were both made from the same one. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

struct MergedConfig {
  ClusterConfig config;                ///< not validated; in a conflict it has the value of `mine`
  std::vector<std::string> conflicts;  ///< what both have changed in different ways: "resource VIP: ip"
};

/// `theirs` with the changes that lead from `base` to `mine`. Attributes merge one by one. A constraint, a fencing
/// level, an alert, the operations of a resource and the members of a group each count as one value.
[[nodiscard]] MergedConfig merge_configs(const ClusterConfig& base, const ClusterConfig& mine, ClusterConfig theirs);

}  // namespace duet

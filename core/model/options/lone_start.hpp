// SPDX-License-Identifier: Apache-2.0
// The property lone-start: a node that starts without its peer fences it after startup-fence-wait, and runs alone.
#pragma once

#include "core/model/options/options.hpp"

namespace duet {

inline constexpr const char* lone_start_property = "lone-start";

[[nodiscard]] inline bool allows_lone_start(const ClusterConfig& config) {
  const auto set = config.properties.find(lone_start_property);
  return set != config.properties.end() && parse_bool(set->second).value_or(false);
}

}  // namespace duet

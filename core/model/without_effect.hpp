// SPDX-License-Identifier: Apache-2.0
// What scripts for Pacemaker configure, and Duet stores although it changes nothing. Version 0.1.0 refuses all of it.
#pragma once

#include <string_view>

#include "core/model/config.hpp"

namespace duet {

struct TuningProperty {
  std::string_view name;
  std::string_view why;         ///< it has no effect
  std::string_view only = {};   ///< if not empty, any other value asks for a feature that Duet lacks
  std::string_view lacks = {};  ///< that feature
  [[nodiscard]] bool accepts(std::string_view value) const;
};

/// Null for any other name.
[[nodiscard]] const TuningProperty* tuning_property(std::string_view name);

/// It keeps together what one group keeps together anyway.
[[nodiscard]] bool repeats_group(const ClusterConfig& config, const ColocationConstraint& colocation);
/// It orders a group after its own first member, or before its own last one.
[[nodiscard]] bool repeats_group(const ClusterConfig& config, const OrderConstraint& order);

[[nodiscard]] bool has_tuning_properties(const ClusterConfig& config);
[[nodiscard]] bool has_device_locations(const ClusterConfig& config);
[[nodiscard]] bool has_group_repeats(const ClusterConfig& config);

}  // namespace duet

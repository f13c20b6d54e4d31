// SPDX-License-Identifier: Apache-2.0
// Settings from Pacemaker scripts that Duet stores although they have no effect.
#pragma once

#include <string_view>

#include "core/model/config/config.hpp"

namespace duet {

struct TuningProperty {
  std::string_view name;
  std::string_view why;         ///< why the property has no effect
  std::string_view only = {};   ///< if not empty, any other value asks for a feature that Duet lacks
  std::string_view lacks = {};  ///< the name of the missing feature
  [[nodiscard]] bool accepts(std::string_view value) const;
};

/// Null if `name` is not a tuning property.
[[nodiscard]] const TuningProperty* tuning_property(std::string_view name);

/// Whether the colocation only keeps together resources that a group already keeps together.
[[nodiscard]] bool repeats_group(const ClusterConfig& config, const ColocationConstraint& colocation);
/// Whether the constraint orders a group after its own first member, or before its own last one.
[[nodiscard]] bool repeats_group(const ClusterConfig& config, const OrderConstraint& order);

}  // namespace duet

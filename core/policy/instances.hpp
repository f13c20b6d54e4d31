// SPDX-License-Identifier: Apache-2.0
// The policy places a clone as several resources: an instance for each node, and the promoted role, whose start is a
// promote and whose stop is a demote. These functions present the clone's state as theirs, so that every rule for a
// start, above all the need for evidence (S1), holds for a promotion too.
#pragma once

#include <optional>

#include "core/model/state/state.hpp"

namespace duet::policy {

/// With `home`, the resource is known to be stopped on every other node.
[[nodiscard]] ResourceState instance_view(const ResourceState& actual, std::optional<NodeId> home, bool promotable);
[[nodiscard]] ResourceState promoted_view(const ResourceState& actual, std::optional<NodeId> home);

}  // namespace duet::policy

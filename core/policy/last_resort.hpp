// SPDX-License-Identifier: Apache-2.0
// A fencing or a crash loop bans a resource from a node only if everything can then run elsewhere, because a start that
// may fail is better than no start.
#pragma once

#include <functional>
#include <vector>

#include "core/policy/placement.hpp"
#include "core/policy/verdict.hpp"

namespace duet::policy {

/// Places all resources, lifting for each the bans that its LastResort accepts.
using PlaceAccepting = std::function<Placement(const std::vector<LastResort>&)>;

[[nodiscard]] Placement place_with_last_resorts(const Assessment& facts, const PlaceAccepting& place);

}  // namespace duet::policy

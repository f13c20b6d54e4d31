// SPDX-License-Identifier: Apache-2.0
// Stage 2 of a decision: where each resource should be, and why (resources.md 7).
#pragma once

#include <optional>
#include <vector>

#include "core/policy/assessment.hpp"

namespace duet::policy {

struct Placed {
  std::optional<std::size_t> node;
  Why why;
  std::vector<NodeVerdict> verdicts;  ///< per node
  Duration failback_delay{0};         ///< as in PlacementDecision
};

/// One entry for each resource of the picture.
using Placement = std::vector<Placed>;

/// The resource that must run for a mandatory order to be met.
[[nodiscard]] inline std::size_t prerequisite(const OrderEdge& order, const Placement& placed) {
  return order.substitute && !placed[order.first].node ? *order.substitute : order.first;
}

[[nodiscard]] Placement place_all(const Assessment& facts);

}  // namespace duet::policy

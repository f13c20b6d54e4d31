// SPDX-License-Identifier: Apache-2.0
// Addresses of the links for a new cluster: given as names or numbers, or found by the names of the nodes. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/setup/setup_check.hpp"

namespace duet::setup {

struct LinkPlan {
  std::vector<std::vector<std::string>> addresses;  ///< of each node, one for each link
  std::vector<std::string> notes;
  std::vector<Error> errors;
};

/// Every address is one of the node's own that others can reach. `nodes` are two that have told their facts.
[[nodiscard]] LinkPlan plan_links(const SetUpCluster& wanted, const std::vector<AskedNode>& nodes);

/// With the names that were typed in place of the numbers, where both nodes resolve them to exactly those.
[[nodiscard]] LinkPlan with_names(LinkPlan plan, const SetUpCluster& wanted, const std::vector<AskedNode>& nodes);

}  // namespace duet::setup

// SPDX-License-Identifier: Apache-2.0
// resource-discovery=exclusive: a resource runs only on the nodes of such constraints. Each has a rule beside it,
// because a plain ban would be replaced by the next constraint for the same resource and node.
#pragma once

#include "core/model/config/config.hpp"

namespace duet::cli {

[[nodiscard]] ObjectId exclusive_id(const ObjectId& constraint);
/// The rule for a constraint that names this node. settle_exclusive() gives it its score.
[[nodiscard]] LocationRule exclusive_rule(const ObjectId& constraint, const ObjectId& resource,
                                          const std::string& node);
/// Scores the exclusive rules: each bans its resource from the other node, unless that node is exclusive too.
void settle_exclusive(std::vector<LocationRule>& rules);

}  // namespace duet::cli

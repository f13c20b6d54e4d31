// SPDX-License-Identifier: Apache-2.0
// Detects two resources that manage the same address, unit or other object, which could then be active on both nodes.
#pragma once

#include "cli/agents/catalog.hpp"
#include "cli/words/objection.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// Objects if two resources of `after` have the same address or unit, or the same agent and equal values where its
/// metadata demands unique ones, or if it clones an exclusive volume group. A duplicate that `before` has already is
/// let through.
[[nodiscard]] Objections check_duplicates(AgentCatalog& agents, const ClusterConfig& before,
                                          const ClusterConfig& after);

}  // namespace duet::cli

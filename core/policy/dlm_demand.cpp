// SPDX-License-Identifier: Apache-2.0
// See dlm_demand.hpp.
#include "core/policy/dlm_demand.hpp"

#include <tuple>

#include "core/base/format.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/options/maintenance.hpp"

namespace duet::policy {

namespace {

/// If DLM on each node asks to fence the other, the node with the higher rank survives.
auto rank_as_survivor(const NodeState& node) {
  return std::tuple{!node.fitness.lacks(Ability::fence), !node.leaving, node.fitness.dlm->preferred};
}

}  // namespace

std::optional<FenceDemand> dlm_demand(const PolicyInput& input) {
  const Primitive* dlm = dlm_resource(input.config);
  if (dlm == nullptr) return std::nullopt;
  const ClusterOptions options = cluster_options(input.config);
  std::optional<FenceDemand> demand;
  const NodeState* survivor = nullptr;
  for (const auto& [id, asker] : input.state.nodes) {  // ascending, so the lower id wins a tie
    for (const auto& [other, target] : input.state.nodes) {
      // An absent node is fenced for its absence, in the slots that both sides of a split keep (S5).
      if (target.membership == Membership::absent || !dlm_asks_to_fence(input.state, dlm->id, id, other)) continue;
      if (!options.stonith_enabled || is_left_alone(input.config, options, dlm->id, other) ||
          is_left_alone(input.config, options, dlm->id, id))
        continue;
      if (survivor != nullptr && rank_as_survivor(asker) <= rank_as_survivor(*survivor)) continue;
      survivor = &asker;
      demand = {other, target.incarnation.boot, CauseKind::dlm, dlm->id,
                worded("DLM on {} has lost {}, and cannot recover its locks while that node runs",
                       vouched(input.config.node_name(id)), vouched(input.config.node_name(other)))};
    }
  }
  return demand;
}

}  // namespace duet::policy

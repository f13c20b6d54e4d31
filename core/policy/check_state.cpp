// SPDX-License-Identifier: Apache-2.0
// See check_state.hpp.
#include "core/policy/check_state.hpp"

#include "core/model/options/service_check.hpp"

namespace duet {

CheckState check_state(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive,
                       NodeId node) {
  return check_state(config, state, primitive, node, state.node(node).fitness);
}

CheckState check_state(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive, NodeId node,
                       const Fitness& fitness) {
  if (!has_check(primitive.meta)) return CheckState::none;
  const ResourceOnNode* on = state.find(primitive.id, node);
  const bool promoted = on != nullptr && on->promotion != Promotion::none;
  if (check_settings_in_role(config, primitive, promoted).empty() || !is_monitored_as(primitive, promoted) ||
      resource_options(config, primitive).maintenance) {
    return CheckState::none;
  }
  if (fitness.is_uncheckable(primitive.id)) return CheckState::impossible;
  if (fitness.is_mute(primitive.id)) return CheckState::mute;
  const auto verdict = fitness.check_of(primitive.id);
  return verdict && verdict->empty() ? CheckState::passed : CheckState::awaited;
}

}  // namespace duet

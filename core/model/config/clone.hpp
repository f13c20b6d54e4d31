// SPDX-License-Identifier: Apache-2.0
// The options of a clone, and what its agent is told about it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet {

struct CloneOptions {
  bool promotable = false;
  std::uint32_t max = 2;           ///< clone-max: 0, 1 or 2
  std::uint32_t promoted_max = 1;  ///< promoted-max: 0, 1 or 2; only if promotable
  bool notify = false;
  bool interleave = false;
  bool ordered = false;
};

/// A clone's own meta attributes count, then the resource defaults. Old names (master-max) are read too.
[[nodiscard]] CloneOptions clone_options(const ClusterConfig& config, const Clone& clone);
/// The options of the clone that has this id, or that contains the primitive or group with this id.
[[nodiscard]] std::optional<CloneOptions> clone_options(const ClusterConfig& config, std::string_view id);
[[nodiscard]] bool is_promotable(const ClusterConfig& config, std::string_view id);
/// Whether the primitive's agent is called with `notify` before and after each change.
[[nodiscard]] bool is_notified(const ClusterConfig& config, const Primitive& primitive);

/// Accepts Promoted, Unpromoted, Started and the old names Master and Slave, ignoring case.
[[nodiscard]] std::optional<ResourceRole> parse_role(std::string_view text);
/// The role to which a monitor applies; `promoted` only if its role option names that role.
[[nodiscard]] ResourceRole role_of(const Operation& operation);

[[nodiscard]] Action action_of(Phase phase);

/// The values of OCF_RESKEY_CRM_meta_* for a primitive on `node`. `step` is null outside a role change.
[[nodiscard]] Attributes agent_meta(const ClusterConfig& config, const Primitive& primitive, NodeId node,
                                    const RoleStep* step);

}  // namespace duet

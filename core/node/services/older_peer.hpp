// SPDX-License-Identifier: Apache-2.0
// What a node refuses because of a peer that runs an older version (core/model/features.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/model/state/state.hpp"

namespace duet::node {

/// The commit gate. Both nodes validate the edited configuration, so both must know every feature that it uses.
[[nodiscard]] std::optional<Error> too_new_to_commit(std::span<const FeatureInfo> features, const ClusterState& state,
                                                     const ClusterConfig& edited);

/// Why a peer may not join.
struct VersionRefusal {
  std::string here;   ///< for this node's log and status
  std::string there;  ///< the peer prints it after "because of"
};

/// The join gate: the floor, and the features of the configuration. It also covers what takes effect without a further
/// request: the prepared entry, and the configuration to which an unconfirmed commit rolls back.
[[nodiscard]] std::optional<VersionRefusal> too_old_to_join(std::span<const FeatureInfo> features,
                                                            const ClusterState& state, const ConfigEntry& committed,
                                                            std::string_view peer, std::uint16_t minor);

}  // namespace duet::node

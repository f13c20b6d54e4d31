// SPDX-License-Identifier: Apache-2.0
// What a node refuses because of a peer that runs an older version (core/model/features.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/message/admin.hpp"
#include "core/model/state.hpp"

namespace duet::node {

[[nodiscard]] Error older_peer_error(std::string_view what);

/// The commit gate. Both nodes read the edits and validate the result, so both must know every feature used.
[[nodiscard]] std::optional<Error> too_new_to_commit(const ClusterState& state, const ClusterConfig& before,
                                                     const std::vector<ConfigEdit>& edits,
                                                     const Result<ClusterConfig>& edited);

/// Why a peer may not join.
struct VersionRefusal {
  std::string here;   ///< for this node's log and status
  std::string there;  ///< the peer prints it after "because of"
};

/// The join gate: the floor, and the features of the configuration. It also covers what takes effect without a further
/// request: the prepared entry, and the configuration to which an unconfirmed commit rolls back.
[[nodiscard]] std::optional<VersionRefusal> too_old_to_join(const ClusterState& state, const ConfigEntry& committed,
                                                            std::string_view peer, std::uint16_t minor);

}  // namespace duet::node

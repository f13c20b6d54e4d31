// SPDX-License-Identifier: Apache-2.0
// What a node's last report says of the service check of a resource that runs there.
#pragma once

#include <cstdint>

#include "core/model/state/state.hpp"

namespace duet {

enum class CheckState : std::uint8_t {
  none,        ///< the resource has no check that would run there
  impossible,  ///< the check cannot run
  awaited,     ///< no attempt has passed since the start, or since the check was paused
  mute,        ///< check-failures attempts in a row have failed
  passed,
};

[[nodiscard]] CheckState check_state(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive,
                                     NodeId node);
/// The same with a report of that node which the shared state may lack.
[[nodiscard]] CheckState check_state(const ClusterConfig& config, const ClusterState& state, const Primitive& primitive,
                                     NodeId node, const Fitness& fitness);

}  // namespace duet

// SPDX-License-Identifier: Apache-2.0
// Which bans end by themselves when the software of their resource is installed.
#pragma once

#include "core/model/state/state.hpp"

namespace duet {

/// Whether something that was missing keeps the resource from the node, and only a probe is needed to lift that.
[[nodiscard]] bool awaits_software(const ClusterConfig& config, const Primitive& primitive,
                                   const ResourceOnNode& place);

}  // namespace duet

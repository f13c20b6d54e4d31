// SPDX-License-Identifier: Apache-2.0
// For doctor and `duet why`: whether a node's host gives the turn to fence, and why not.
#pragma once

#include <string>

#include "core/message/ipc.hpp"

namespace duet {

/// How soon the node is fenced if it hangs or is cut off while it is the preferred survivor. Empty if that is not
/// known.
[[nodiscard]] std::string turn_text(const ClusterView& view, NodeId node);

}  // namespace duet

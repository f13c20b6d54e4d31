// SPDX-License-Identifier: Apache-2.0
// Whether the configuration of a view can be trusted to be the newest one.
#pragma once

#include <algorithm>

#include "core/message/ipc.hpp"

namespace duet::cli {

/// The other node may have acknowledged a change that the view does not show. Then only the daemon can say "unchanged".
[[nodiscard]] inline bool may_be_behind(const ClusterView& view) {
  const auto in_doubt = [&](const auto& node) {
    return node.second.membership != Membership::joined && (node.first == view.self || !view.state.solo);
  };
  return view.state.prepared || std::ranges::any_of(view.state.nodes, in_doubt);
}

}  // namespace duet::cli

// SPDX-License-Identifier: Apache-2.0
// The outages that have ended on another node, as `why`, the status and the alerts show them.
#pragma once

#include <string>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::cli {

/// Empty if the event is no record of a move.
[[nodiscard]] std::optional<MoveRecord> move_in(const ClusterEvent& event);
/// Oldest first, and in the same order on both nodes.
[[nodiscard]] std::vector<MoveRecord> moves_in(const std::vector<ClusterEvent>& events);
/// "hagroup moved from server1 to server4, away for 3.5s: server1 was fenced (unreachable)"
[[nodiscard]] std::string move_sentence(const MoveRecord& move);

struct LastMove {
  std::string text;
  std::optional<MoveRecord> record = {};  ///< empty: no record explains where the resource is
};
/// `duet why --last-move` of a primitive, a group or a clone.
[[nodiscard]] LastMove last_move(const ClusterView& view, const std::vector<ClusterEvent>& events, const ObjectId& id);

}  // namespace duet::cli

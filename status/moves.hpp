// SPDX-License-Identifier: Apache-2.0
// The records of moves among the events, as `why`, the status, the alerts and the page show them.
#pragma once

#include <string>
#include <vector>

#include "core/message/ipc.hpp"

namespace duet::cli {

/// Oldest first, and in the same order on both nodes.
[[nodiscard]] std::vector<MoveRecord> moves_in(const std::vector<ClusterEvent>& events);
/// When the event happened. A node that was off learns of a move much later.
[[nodiscard]] std::int64_t time_of_event(const ClusterEvent& event);
/// "hagroup moved from server1 to server4, away for 3.5s: server1 was fenced (unreachable)"
[[nodiscard]] std::string move_sentence(const MoveRecord& move);

struct LastMove {
  std::string text;
  std::optional<MoveRecord> record = {};  ///< empty: no record explains where the resource is
};
/// `duet why --last-move` of a primitive, a group or a clone.
[[nodiscard]] LastMove last_move(const ClusterView& view, const std::vector<ClusterEvent>& events, const ObjectId& id);

}  // namespace duet::cli

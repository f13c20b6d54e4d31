// SPDX-License-Identifier: Apache-2.0
// `duet why --last-move`: what brought a resource to its node. Nobody writes down the moves themselves; told is what is
// on record and would have caused this one. Pure.
#pragma once

#include <string>
#include <vector>

#include "status/status_model.hpp"

namespace duet::cli {

struct LastMove {
  std::string text;
  bool known = false;  ///< something on record explains it
};

/// `id`: a primitive or group of the view. `history`: commits, newest last. `events`: the timeline, ascending.
[[nodiscard]] LastMove last_move(const ClusterView& view, const Plan& plan, const HistoryReply& history,
                                 const std::vector<ClusterEvent>& events, const std::string& id);

}  // namespace duet::cli

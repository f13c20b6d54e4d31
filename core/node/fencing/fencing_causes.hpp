// SPDX-License-Identifier: Apache-2.0
// FencingCauses: remembers which resource had which node fenced, until a cleanup. So one resource costs at most one
// fencing of each node (S23).
#pragma once

#include <set>
#include <utility>
#include <vector>

#include "core/node/base/planner.hpp"

namespace duet::node {

class FencingCauses : public Component {
 public:
  FencingCauses(Services& services, const Planner& planner) : Component{services}, planner_{planner} {}

  void load(StateWriter& writer, const StoreImage& stored);
  /// Call before the peer's boot and its failures are forgotten. The peer learns of the marks when it joins.
  void mark(StateWriter& writer, NodeId node);
  /// Keeps the ledger equal to the shared state.
  void poll();
  /// The resources that caused a fencing of the peer, for the join report.
  [[nodiscard]] std::vector<ObjectId> against_peer() const;

 private:
  const Planner& planner_;
  std::set<std::pair<ObjectId, NodeId>> stored_;  ///< the marks in the ledger, or in the write queue
};

}  // namespace duet::node

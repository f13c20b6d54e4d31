// SPDX-License-Identifier: Apache-2.0
// FenceHistory: records the outcome of each fencing in the shared state and on disk, and answers the waiting clients.
// Each node stores the whole history, because either may be the donor of the next join.
#pragma once

#include "core/node/config/request_table.hpp"
#include "core/node/fencing/manual_fencing.hpp"

namespace duet::node {

class FenceHistory : public Component {
 public:
  FenceHistory(Services& services, StateWriter& writer, RequestTable& requests, ManualFencing& manual)
      : Component{services}, writer_{writer}, requests_{requests}, manual_{manual} {}

  void load(const StoreImage& stored);
  /// Stores and announces a fencing by this node.
  void publish(const FenceEvent& event);
  void apply(const FenceReport& report);
  void clear(std::optional<NodeId> target);
  /// After a join, stores what only the peer had, and reports the successes that only this node has.
  void poll();

  void on_new_epoch() override { is_compared_ = false; }

 private:
  void store(const std::vector<StoreFenceEvent>& changed);

  StateWriter& writer_;
  RequestTable& requests_;
  ManualFencing& manual_;
  std::vector<StoreFenceEvent> stored_;  ///< as on the disk, oldest first
  bool is_compared_ = false;
};

}  // namespace duet::node

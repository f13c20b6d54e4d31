// SPDX-License-Identifier: Apache-2.0
// FenceHistory: records the outcome of each fencing in the shared state and on disk, and answers the waiting clients.
#pragma once

#include "core/node/manual_fencing.hpp"
#include "core/node/request_table.hpp"

namespace duet::node {

class FenceHistory : public Component {
 public:
  FenceHistory(Services& services, StateWriter& writer, RequestTable& requests, ManualFencing& manual)
      : Component{services}, writer_{writer}, requests_{requests}, manual_{manual} {}

  /// Stores and announces a fencing by this node.
  void publish(const FenceEvent& event);
  void apply(const FenceEvent& event);

 private:
  StateWriter& writer_;
  RequestTable& requests_;
  ManualFencing& manual_;
};

}  // namespace duet::node

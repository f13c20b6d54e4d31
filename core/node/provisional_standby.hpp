// SPDX-License-Identifier: Apache-2.0
// ProvisionalStandby: a node with a sick disk blocks every commit, and is the very node that must be put in standby.
// Such a change is therefore kept in the shared state, and is committed when both nodes can store it.
#pragma once

#include "core/node/request_table.hpp"
#include "core/state/writer.hpp"

namespace duet::node {

/// The request changes only the standby of nodes, and a member cannot store it.
[[nodiscard]] bool is_provisional(const ClusterState& state, const AdminRequest& request);
/// The request changes only the standby of nodes, and must not overtake one that has yet to be committed (S21).
[[nodiscard]] bool follows_provisional(const ClusterState& state, const AdminRequest& request);

class ProvisionalStandby : public Component {
 public:
  ProvisionalStandby(Services& services, RequestTable& requests) : Component{services}, requests_{requests} {}

  /// For a proposal that is_provisional().
  void apply(StateWriter& writer, NodeId origin, const Propose& proposal);
  /// For any other proposal. If it says the opposite, it wins, although the committed configuration may have it
  /// already.
  void yield_to(StateWriter& writer, const std::vector<ConfigEdit>& edits);
  /// Forgets what the committed configuration has by now. Call it at the same place of the stream on both nodes.
  void settle(StateWriter& writer);
  void poll();

 private:
  RequestTable& requests_;
  Instant next_proposal_;
};

}  // namespace duet::node

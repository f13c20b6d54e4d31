// SPDX-License-Identifier: Apache-2.0
// ProvisionalStandby: a node with a failing disk blocks every commit, and is the very node that must be put in standby.
// Such a change is therefore kept in the shared state, and is committed when both nodes can store it.
#pragma once

#include "core/node/config/request_table.hpp"
#include "core/state/writer.hpp"

namespace duet::node {

/// Whether the request changes only the standby of nodes while a member cannot store changes.
[[nodiscard]] bool is_provisional(const ClusterState& state, const AdminRequest& request);
/// Whether the request changes only standby, and must not overtake an uncommitted provisional standby (S21).
[[nodiscard]] bool follows_provisional(const ClusterState& state, const AdminRequest& request);

class ProvisionalStandby : public Component {
 public:
  ProvisionalStandby(Services& services, RequestTable& requests) : Component{services}, requests_{requests} {}

  /// Applies a proposal for which is_provisional() holds.
  void apply(StateWriter& writer, NodeId origin, const Propose& proposal);
  /// Call for any other proposal. An edit that sets the opposite value ends the provisional standby, even if the
  /// committed configuration has that value already.
  void yield_to(StateWriter& writer, const std::vector<ConfigEdit>& edits);
  /// Drops provisional values that have been committed. Call at the same position in the stream on both nodes.
  void settle(StateWriter& writer);
  void poll();

 private:
  RequestTable& requests_;
  Instant next_proposal_;
};

}  // namespace duet::node

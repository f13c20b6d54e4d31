// SPDX-License-Identifier: Apache-2.0
// RequestHandler: checks an administrator's request, and answers it or passes it on. Also applies the actions that the
// stream delivers.
#pragma once

#include <optional>
#include <vector>

#include "core/node/fencing/trials.hpp"
#include "core/node/members/emergency.hpp"

namespace duet::node {

class RequestHandler : public Component {
 public:
  RequestHandler(Services& services, RequestTable& requests, OverrideCommitter& overrides,
                 const ConfigReplicator& commits, LocalResources& resources, ManualFencing& manual,
                 DeviceTester& trials, FenceHistory& history, EmergencyCommands& emergency)
      : Component{services},
        fencer_{services.fencer},
        requests_{requests},
        overrides_{overrides},
        commits_{commits},
        resources_{resources},
        manual_{manual},
        trials_{trials},
        history_{history},
        emergency_{emergency} {}

  void ask(ClientId client, const AdminRequest& request);
  void apply(StateWriter& writer, NodeId origin, const Propose& proposal, const ClusterAction& action);

 private:
  void ask_edit(ClientId client, const AdminRequest& request, const std::vector<ConfigEdit>& edits);
  [[nodiscard]] std::optional<Error> transport_refusal(const AdminRequest& request,
                                                       const Result<ClusterConfig>& edited) const;
  void ask_action(ClientId client, const AdminRequest& request, const ClusterAction& action);
  [[nodiscard]] std::optional<Error> action_refusal(const ClusterAction& action) const;
  void order_fencing(NodeId origin, std::uint64_t number, const FenceNode& fence);
  [[nodiscard]] std::optional<Error> move(StateWriter& writer, const MoveResource& request);
  [[nodiscard]] std::optional<Error> clean_up(StateWriter& writer, const CleanupResource& request);
  [[nodiscard]] std::optional<Error> claim_leave(NodeId node);

  Fencer& fencer_;
  RequestTable& requests_;
  OverrideCommitter& overrides_;
  const ConfigReplicator& commits_;
  LocalResources& resources_;
  ManualFencing& manual_;
  DeviceTester& trials_;
  FenceHistory& history_;
  EmergencyCommands& emergency_;
  struct LeaveClaim {
    NodeId node;
    Incarnation incarnation;
    Instant until;
  };
  /// Not in the shared state, because it expires by this node's clock and decides nothing about resources.
  std::optional<LeaveClaim> leave_claim_;
};

}  // namespace duet::node

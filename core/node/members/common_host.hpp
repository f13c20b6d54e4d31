// SPDX-License-Identifier: Apache-2.0
// CommonHostCheck: one duet-virtd lets only one of two nodes fence the other. A node that waits for its slot looks for
// proof that this holds now, and then waits only until the preferred survivor's request can have arrived (ADR 0039).
#pragma once

#include <optional>

#include "core/node/members/host_proof.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class CommonHostCheck : public Component {
 public:
  explicit CommonHostCheck(Services& services)
      : Component{services}, fencer_{services.fencer}, runs_{services.fence_runs} {}

  /// Handles a host's notice that a machine runs on that host.
  void noticed(const xvm::Notice& notice) {
    if (proof_) proof_->heard(notice);
  }
  void poll(NodeId target);

 private:
  [[nodiscard]] std::optional<DeviceStep> sole_host_step(NodeId node) const;

  Fencer& fencer_;
  FenceRuns& runs_;
  std::optional<HostProof> proof_;  ///< only while the fencer waits for its slot
};

}  // namespace duet::node
